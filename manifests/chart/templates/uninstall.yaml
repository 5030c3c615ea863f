{{- if .Values.markForAutoscalers }}
{{- /* Another name than the service's, so that none of its selectors matches this pod. */}}
{{- $labels := printf "app.kubernetes.io/name: holdfast-uninstall\napp.kubernetes.io/version: %s" (quote .Chart.AppVersion) }}
{{- /* After the deletion, the leader has no permission left to write a hint, and nothing that goes wrong here can keep Holdfast installed. */}}
{{- $hook := "helm.sh/hook: post-delete\nhelm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: holdfast-uninstall
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
  annotations: {{- $hook | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdfast-uninstall
  labels: {{- $labels | nindent 4 }}
  annotations: {{- $hook | nindent 4 }}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast-uninstall
  labels: {{- $labels | nindent 4 }}
  annotations: {{- $hook | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdfast-uninstall}
subjects: [{kind: ServiceAccount, name: holdfast-uninstall, namespace: {{ .Release.Namespace }}}]
---
# Removes the hints for autoscalers, which would keep their nodes for ever.
apiVersion: batch/v1
kind: Job
metadata:
  name: holdfast-uninstall
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
  annotations: {{- $hook | nindent 4 }}
    helm.sh/hook-weight: "1"
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 90
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      restartPolicy: Never
      serviceAccountName: holdfast-uninstall
      terminationGracePeriodSeconds: 1
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- include "holdfast.podSecurityContext" . | nindent 8 }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: uninstall
        image: {{ include "holdfast.image" (merge (deepCopy .Values.image) (dict "tag" .Chart.AppVersion)) | quote }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args: [__uninstalled]
        resources:
          requests: {cpu: 50m, memory: 128Mi}
          limits: {memory: 512Mi}
        securityContext:
          {{- include "holdfast.securityContext" . | nindent 10 }}
{{- end }}
