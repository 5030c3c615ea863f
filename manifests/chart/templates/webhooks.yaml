# Empty: Holdfast fills in `webhooks` when there are policies. They are part of the installation so that its removal removes them,
# and nothing is left that could refuse a pod.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: zz-holdfast-pods
  # Azure would add to each entry what Holdfast takes away again.
  annotations: {admissions.enforcer/disabled: "true"{{ with .Values.scheduler.aliases }}, holdfast.dev/scheduler-aliases: {{ join "," . | quote }}{{ end }}}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: zz-holdfast-policies
  annotations: {admissions.enforcer/disabled: "true"}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
