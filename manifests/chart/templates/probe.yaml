{{- if not .Values.scheduler.enabled }}
# The probe goes ahead of pods whose calls fail slowly. This owns it, so it goes with the installation.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: holdfast-probe
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
description: The short-lived pod by which Holdfast checks that kube-scheduler calls it.
value: 1000000000
preemptionPolicy: Never
---
# Otherwise any tenant could give that priority to a pod of their own.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdfast-probe
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  validations:
  - expression: "!has(object.spec.priorityClassName) || object.spec.priorityClassName != 'holdfast-probe' || request.namespace == '{{ .Release.Namespace }}'"
    message: The PriorityClass holdfast-probe is only for Holdfast's own probe. Choose another priorityClassName.
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdfast-probe
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
spec:
  policyName: holdfast-probe
  validationActions: [Deny]
{{- end }}
