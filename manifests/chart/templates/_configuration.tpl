{{/* By default only keys that the last release reads: with kubectl apply -k, old pods see this file, too. Newer settings are flags of the pod. */}}
{{- define "holdfast.configuration" -}}
{{- $ports := include "holdfast.ports" . | fromYaml -}}
extender:
  failurePolicy: {{ .Values.failurePolicy }}
{{- if .Values.scheduler.enabled }}
  # kube-scheduler runs in the same pod; nobody else reaches this port.
  listen: {host: 127.0.0.1, port: {{ $ports.extender }}}
{{- else }}
  listen:
    host: 0.0.0.0
    port: {{ $ports.extender }}
{{- if include "holdfast.tlsSecret" . }}
    tls: {certificate: /etc/holdfast/tls/tls.crt, key: /etc/holdfast/tls/tls.key, clientCa: /etc/holdfast/tls/ca.crt}
{{- end }}
# Callers of the extender must show a certificate, such as the long-lived one that `holdfast scheduler-config --distribution` prints.
certificates: {extender: {{ not (include "holdfast.tlsSecret" .) }}, longLived: true}
{{- end }}
probes: {host: 0.0.0.0, port: {{ $ports.probes }}}
{{- if include "holdfast.tlsSecret" . }}
metrics:
  tls: {certificate: /etc/holdfast/tls/tls.crt, key: /etc/holdfast/tls/tls.key}
{{- end }}
dryRun:
{{- if .Values.page.service }}
  listen:
    host: 0.0.0.0
    port: {{ $ports.page }}
{{- if include "holdfast.tlsSecret" . }}
    tls: {certificate: /etc/holdfast/tls/tls.crt, key: /etc/holdfast/tls/tls.key}
{{- end }}
{{- else }}
  # Reached by kubectl port-forward only.
  listen: {host: 127.0.0.1, port: {{ $ports.page }}}
{{- end }}
admission:
  failurePolicy: {{ .Values.failurePolicy }}
{{- if not .Values.refuseDescheduling }}
  refuseDescheduling: false
{{- end }}
{{- with .Values.operators }}
  operators: {{ toJson . }}
{{- end }}
  listen:
    host: 0.0.0.0
    port: {{ $ports.hooks }}
{{- if include "holdfast.tlsSecret" . }}
    tls: {certificate: /etc/holdfast/tls/tls.crt, key: /etc/holdfast/tls/tls.key}
  caBundle: /etc/holdfast/tls/ca.crt
{{- end }}
{{- if .Values.scheduler.enabled }}
  schedulerLease: holdfast-scheduler
  schedulerConfig: /etc/kube-scheduler/scheduler.yaml
{{- else }}
  # Members stay with the scheduler that their pod template names.
  schedulerName: ""
{{- end }}
{{- with .Values.scheduler.aliases }}
{{- if not $.Values.scheduler.enabled }}{{ fail "scheduler.aliases needs scheduler.enabled: only Holdfast's own kube-scheduler can serve them" }}{{ end }}
  schedulerAliases: {{ toJson . }}
{{- end }}
leader:
  deployment: holdfast
{{- if not .Values.markForAutoscalers }}
  markForAutoscalers: false
{{- end }}
{{- if .Values.placeholders.enabled }}
  placeholders:
    enabled: true
    limit: {{ .Values.placeholders.limit }}
    {{- with .Values.placeholders.image }}
    image: {{ quote . }}
    {{- end }}
{{- end }}
{{- /* YAML reads a bare Off as false. */}}
{{- if and .Values.protect (ne (toString .Values.protect) "Off") }}
protect: {{ .Values.protect }}
{{- end }}
{{- if eq (toString .Values.locality) "Preferred" }}
locality: Preferred
{{- end }}
# The API server goes on calling an instance for a moment after it began to end.
drain: {grace: 5s}
{{- end }}

{{- define "holdfast.serveFiles" -}}
# See docs/reference/configuration.md.
serve.yaml: |
  {{- if .Values.config }}
  {{- mustMergeOverwrite (include "holdfast.configuration" . | fromYaml) .Values.config | toYaml | nindent 2 }}
  {{- else }}
  {{- include "holdfast.configuration" . | nindent 2 }}
  {{- end }}
{{- with .Values.files }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end }}

{{- define "holdfast.profile" -}}
percentageOfNodesToScore: 100
{{- with .Values.scheduler.scoringStrategy }}
pluginConfig:
- {name: NodeResourcesFit, args: {scoringStrategy: {{ toJson . }}}}
{{- end }}
{{- end }}

{{- define "holdfast.schedulerFiles" -}}
# What `holdfast scheduler-config` prints. There the reasons for each line are told.
scheduler.yaml: |
  apiVersion: kubescheduler.config.k8s.io/v1
  kind: KubeSchedulerConfiguration
  clientConnection:
    kubeconfig: ""
    acceptContentTypes: ""
    contentType: application/vnd.kubernetes.protobuf
    qps: 500
    burst: 1000
  leaderElection:
    leaderElect: true
    resourceLock: leases
    resourceName: holdfast-scheduler
    resourceNamespace: {{ .Release.Namespace }}
    leaseDuration: 15s
    renewDeadline: 10s
    retryPeriod: 2s
  podInitialBackoffSeconds: 1
  podMaxBackoffSeconds: 10
  delayCacheUntilActive: false
  enableProfiling: false
  enableContentionProfiling: false
  parallelism: 16
  percentageOfNodesToScore: 100
  profiles:
  - schedulerName: holdfast-scheduler
    {{- include "holdfast.profile" . | nindent 4 }}
  {{- range .Values.scheduler.aliases }}
  - schedulerName: {{ quote . }}
    {{- include "holdfast.profile" $ | nindent 4 }}
  {{- end }}
  - schedulerName: holdfast-scheduler-bin-packing
    percentageOfNodesToScore: 100
    pluginConfig:
    - {name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}
  extenders:
  - urlPrefix: http://127.0.0.1:{{ (include "holdfast.ports" . | fromYaml).extender }}/extender
    filterVerb: filter
    prioritizeVerb: prioritize
    preemptVerb: preempt
    bindVerb: ""
    weight: 5
    enableHTTPS: false
    httpTimeout: 2000ms
    nodeCacheCapable: true
    ignorable: {{ eq .Values.failurePolicy "Ignore" }}
{{- end }}

{{/* A ConfigMap is named after its content. So an old container that restarts during an upgrade never reads keys that it does not know. */}}
{{- define "holdfast.serveConfigMap" -}}
holdfast-{{ include "holdfast.serveFiles" . | sha256sum | trunc 10 }}
{{- end }}

{{- define "holdfast.schedulerConfigMap" -}}
holdfast-scheduler-{{ include "holdfast.schedulerFiles" . | sha256sum | trunc 10 }}
{{- end }}
