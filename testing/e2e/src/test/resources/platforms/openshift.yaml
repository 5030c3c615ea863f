# After OpenShift's constraint restricted-v2. It counts only for Holdfast's own namespace here.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: securitycontextconstraints.security.openshift.io}
spec:
  group: security.openshift.io
  scope: Cluster
  names: {plural: securitycontextconstraints, kind: SecurityContextConstraints}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: restricted-v2}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: ["*"], resources: [pods], operations: [CREATE, UPDATE]}
  validations:
  - message: the ids must be in the namespace's range
    expression: >-
      object.spec.?securityContext.runAsUser.orValue(1000000000) >= 1000000000 && !object.spec.?securityContext.fsGroup.hasValue()
      && object.spec.containers.all(c, !c.?securityContext.runAsUser.hasValue())
  - message: a container may gain privileges
    expression: >-
      object.spec.containers.all(c, !c.?securityContext.allowPrivilegeEscalation.orValue(false) && !c.?securityContext.capabilities.add.hasValue())
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: restricted-v2}
spec:
  policyName: restricted-v2
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
