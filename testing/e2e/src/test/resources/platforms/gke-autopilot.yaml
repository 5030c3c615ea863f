# After Google's page "GKE Autopilot security measures". Rules about pods count only for Holdfast's own.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: autopilot-webhooks}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [admissionregistration.k8s.io], apiVersions: ["*"], resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations], operations: [CREATE, UPDATE]}
  validations:
  - message: Autopilot allows no webhook on this resource
    expression: >-
      !has(object.webhooks) || object.webhooks.all(w, w.rules.all(r, !('*' in r.apiGroups) && r.resources.all(n,
      !(n.split('/')[0] in ['*', 'nodes', 'persistentvolumes', 'certificatesigningrequests', 'tokenreviews']))))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: autopilot-webhooks}
spec:
  policyName: autopilot-webhooks
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: autopilot-managed-namespaces}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [rbac.authorization.k8s.io], apiVersions: ["*"], resources: [roles, rolebindings], operations: [CREATE, UPDATE]}
  validations:
  - message: Autopilot manages kube-system
    expression: >-
      request.namespace != 'kube-system'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: autopilot-managed-namespaces}
spec:
  policyName: autopilot-managed-namespaces
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: autopilot-pods}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: ["*"], resources: [pods], operations: [CREATE, UPDATE]}
  validations:
  - message: Autopilot allows nothing of the host
    expression: >-
      !has(object.spec.hostNetwork) && !has(object.spec.hostPID) && object.spec.?volumes.orValue([]).all(v, !has(v.hostPath))
  - message: Autopilot allows no privileged container
    expression: >-
      object.spec.containers.all(c, !c.?securityContext.privileged.orValue(false))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: autopilot-pods}
spec:
  policyName: autopilot-pods
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdfast}}}
