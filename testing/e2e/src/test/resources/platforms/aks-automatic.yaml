# After the Deployment Safeguards of Azure Policy. They count only for Holdfast's own namespace here.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: safeguards-pods}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: ["*"], resources: [pods], operations: [CREATE, UPDATE]}
  validations:
  - message: a container lacks a probe
    expression: >-
      object.spec.containers.all(c, has(c.readinessProbe) && has(c.livenessProbe))
  - message: an image has no tag, or latest
    expression: >-
      object.spec.containers.all(c, c.image.contains(':') && !c.image.endsWith(':latest'))
  - message: a container requests no CPU or memory
    expression: >-
      object.spec.containers.all(c, 'cpu' in c.resources.requests && 'memory' in c.resources.requests)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: safeguards-pods}
spec:
  policyName: safeguards-pods
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: safeguards-spread}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [apps], apiVersions: ["*"], resources: [deployments], operations: [CREATE, UPDATE]}
  validations:
  - message: the replicas are not spread
    expression: >-
      object.spec.replicas < 2 || has(object.spec.template.spec.topologySpreadConstraints)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: safeguards-spread}
spec:
  policyName: safeguards-spread
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: safeguards-budgets}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [policy], apiVersions: ["*"], resources: [poddisruptionbudgets], operations: [CREATE, UPDATE]}
  validations:
  - message: the budget allows no eviction
    expression: >-
      object.spec.maxUnavailable != 0
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: safeguards-budgets}
spec:
  policyName: safeguards-budgets
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: safeguards-services}
spec:
  paramKind: {apiVersion: v1, kind: Service}
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: ["*"], resources: [services], operations: [CREATE, UPDATE]}
  validations:
  - message: another Service has this selector
    expression: >-
      object.metadata.name == params.metadata.name || object.spec.selector != params.spec.selector
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: safeguards-services}
spec:
  policyName: safeguards-services
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
