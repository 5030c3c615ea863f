{{- $tls := include "holdfast.tlsSecret" . }}
{{- $ports := include "holdfast.ports" . | fromYaml }}
{{- if ne (values $ports | uniq | len) (len $ports) }}
{{- fail (printf "two of Holdfast's ports are the same: %s. Change one in the value ports" (toJson $ports)) }}
{{- end }}
{{- if and .Values.hostNetwork (has 10250.0 (values $ports)) }}
{{- fail "with hostNetwork, port 10250 is the kubelet's. Choose another one in the value ports, or in config" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: holdfast
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
  strategy:
    {{- if .Values.hostNetwork }}
    # A node has the ports for one pod, and there may be no spare node.
    rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
    {{- else }}
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    {{- end }}
  template:
    metadata:
      labels:
        {{- include "holdfast.labels" . | nindent 8 }}
        app.kubernetes.io/component: server
      annotations:
        # Both programs read their configuration once.
        checksum/configuration: {{ print (include "holdfast.serveFiles" .) (include "holdfast.schedulerFiles" .) | sha256sum | trunc 16 | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      # Never by the scheduler that runs in this pod.
      schedulerName: default-scheduler
      serviceAccountName: holdfast
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      {{- end }}
      {{- with .Values.dnsPolicy | default (.Values.hostNetwork | ternary "ClusterFirstWithHostNet" "") }}
      dnsPolicy: {{ . }}
      {{- end }}
      securityContext:
        {{- include "holdfast.podSecurityContext" . | nindent 8 }}
      # Unlike an anti-affinity, these let both pods run on the only node, and count neither an old version's pods nor those that are ending.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        # Nodes that take no such pod, for example those of the control plane, do not count.
        nodeTaintsPolicy: Honor
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            {{- include "holdfast.selector" . | nindent 12 }}
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            {{- include "holdfast.selector" . | nindent 12 }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations:
        {{- include "holdfast.tolerations" . | nindent 8 }}
      containers:
      - name: holdfast
        image: {{ include "holdfast.image" (merge (deepCopy .Values.image) (dict "tag" .Chart.AppVersion)) | quote }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
        - serve
        - --config=/etc/holdfast/serve.yaml
        {{- if $ports.metrics }}
        - --metrics-port={{ $ports.metrics }}
        {{- else }}
        - --anonymous-metrics
        {{- end }}
        env:
        # Java takes a quarter of the memory limit by itself.
        - name: JAVA_TOOL_OPTIONS
          value: -XX:MaxRAMPercentage=60{{ with include "holdfast.logOption" . }} {{ . }}{{ end }}
        {{- $memory := include "holdfast.memoryBytes" . | int64 }}
        {{- if ge $memory 1000000000 }}
        # G1 needs more memory, and does not pause for seconds in a large cluster. Only this variable wins over the image's options.
        - name: _JAVA_OPTIONS
          value: {{ .Files.Get "files/g1.jvm" | trim }}
        {{- else if and (gt $memory 0) (le $memory 335544320) }}
        # A cluster that fits into 320 MiB gains less from Java's second compiler than that costs.
        - name: _JAVA_OPTIONS
          value: -XX:TieredStopAtLevel=1
        {{- end }}
        ports:
        - {name: hooks, containerPort: {{ $ports.hooks }}}
        - {name: probes, containerPort: {{ $ports.probes }}}
        {{- with $ports.metrics }}
        - {name: metrics, containerPort: {{ . }}}
        {{- end }}
        - {name: page, containerPort: {{ $ports.page }}}
        {{- if not .Values.scheduler.enabled }}
        - {name: extender, containerPort: {{ $ports.extender }}}
        {{- end }}
        startupProbe:
          httpGet: {path: /livez, port: probes}
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /livez, port: probes}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          # A new pod is called soon after it is ready. One that stalls has 15 s.
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 7
        resources:
          {{- toYaml .Values.resources | nindent 10 }}
        securityContext:
          {{- include "holdfast.securityContext" . | nindent 10 }}
        volumeMounts:
        - {name: configuration, mountPath: /etc/holdfast, readOnly: true}
        {{- if .Values.scheduler.enabled }}
        - {name: scheduler, mountPath: /etc/kube-scheduler, readOnly: true}
        {{- end }}
        {{- if $tls }}
        - {name: tls, mountPath: /etc/holdfast/tls, readOnly: true}
        {{- end }}
        {{- if .Values.secretFiles }}
        - {name: secret, mountPath: /etc/holdfast/secret, readOnly: true}
        {{- end }}
      {{- if .Values.scheduler.enabled }}
      - name: kube-scheduler
        image: {{ include "holdfast.schedulerImage" . | quote }}
        imagePullPolicy: IfNotPresent
        command:
        - kube-scheduler
        - --config=/etc/holdfast/scheduler.yaml
        - --secure-port={{ $ports.scheduler }}
        {{- if not .Values.scheduler.clientCertificates }}
        - --authentication-skip-lookup=true
        {{- end }}
        {{- if include "holdfast.hasBackoffGate" . }}
        # Otherwise each pod that starts somewhere wakes every member that was refused. Remove it for a version above 1.38.
        - --feature-gates=SchedulerPopFromBackoffQ=false
        {{- end }}
        ports:
        - {name: scheduler, containerPort: {{ $ports.scheduler }}}
        # Asks Holdfast, not kube-scheduler: while Holdfast beside it is not ready this kube-scheduler can place nobody, so it ends, and the
        # one of another pod takes over. kube-scheduler itself ends when it loses its lease.
        startupProbe:
          httpGet: {path: /readyz, port: {{ $ports.probes }}}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /readyz, port: {{ $ports.probes }}}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 4
        # AKS Automatic asks for one. It asks Holdfast, too: the Service of the webhooks needs no more.
        readinessProbe:
          httpGet: {path: /readyz, port: {{ $ports.probes }}}
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 7
        resources:
          {{- toYaml .Values.scheduler.resources | nindent 10 }}
        securityContext:
          {{- include "holdfast.securityContext" . | nindent 10 }}
        volumeMounts:
        - {name: scheduler, mountPath: /etc/holdfast, readOnly: true}
      {{- end }}
      # No emptyDir: kubectl drain would refuse the node.
      volumes:
      - name: configuration
        configMap: {name: {{ include "holdfast.serveConfigMap" . }}}
      {{- if $tls }}
      - name: tls
        secret: {secretName: {{ $tls }}}
      {{- end }}
      {{- if .Values.secretFiles }}
      - name: secret
        secret: {secretName: {{ .Values.secretFiles }}}
      {{- end }}
      {{- if .Values.scheduler.enabled }}
      - name: scheduler
        configMap: {name: {{ include "holdfast.schedulerConfigMap" . }}}
      {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: holdfast
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
{{- if and (hasPrefix "system-" .Values.priorityClassName) (ne .Release.Namespace "kube-system") }}
---
# Some managed clouds admit pods of this priority only in namespaces with a quota for them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: holdfast
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
spec:
  hard: {pods: "100"}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: [{{ .Values.priorityClassName }}]}
{{- end }}
