{{- $namespace := .Release.Namespace }}
{{- $labels := include "holdfast.labels" . | nindent 4 }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: holdfast
  namespace: {{ $namespace }}
  labels: {{- $labels }}
---
# What Holdfast may do, no more.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdfast
  labels: {{- $labels }}
rules:
# The view: read at the start, then watched.
- apiGroups: [""]
  resources: [namespaces, nodes, persistentvolumes, persistentvolumeclaims, pods]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses, csinodes, csidrivers]
  verbs: [get, list, watch]
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies, datareports]
  verbs: [get, list, watch]
# Where storage systems say that the copies of volumes are. Those that are not installed cost nothing. A profile of your own needs
# a rule like these for its group and plurals (docs/reference/storage-profiles.md, "A profile of your own").
{{- include "holdfast.storageRules" . }}
# For the dry run: whether replacing a node destroys the only copy of a backing image.
- apiGroups: [longhorn.io]
  resources: [backingimages]
  verbs: [list]
# What was allowed for the members of a policy. Each instance writes it before it allows a volume's node, a binding or an eviction.
- apiGroups: [holdfast.dev]
  resources: [placementledgers]
  verbs: [get, list, watch, create, patch]
# Whether the API server would refuse an eviction anyway.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
# For the dry run: whether the API server would change or refuse new pods.
- apiGroups: [""]
  resources: [limitranges, resourcequotas]
  verbs: [list]
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [list]
{{- if not .Values.scheduler.enabled }}
# The leader: the owner of its probe pod.
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  resourceNames: [holdfast-probe]
  verbs: [get]
{{- end }}
# Whether a database is being stopped or deleted: then its members may go.
- apiGroups: [cassandra.datastax.com]
  resources: [cassandradatacenters]
  verbs: [get]
- apiGroups: [psmdb.percona.com]
  resources: [perconaservermongodbs]
  verbs: [get]
- apiGroups: [pxc.percona.com]
  resources: [perconaxtradbclusters]
  verbs: [get]
# Warnings about pods.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
# The leader: labels members, wakes pods that wait, and deletes a pod that waits for a node without its data, or for calls that fail.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch, delete]
# The leader: whether `holdfast drain` runs. No member is moved back meanwhile.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast-drain]
  verbs: [get]
# The leader: evicts members that somebody parked or that are to move back, and its own pods to keep them apart.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
{{- if dig "leader" "nominate" false .Values.config }}
# The leader: nominates nodes.
- apiGroups: [""]
  resources: [pods/status]
  verbs: [patch]
{{- end }}
# The leader: whether Karpenter must replace a node, so that no hint keeps it.
- apiGroups: [karpenter.sh]
  resources: [nodeclaims]
  verbs: [list]
# The leader: keeps the policies that it generates for protected namespaces. RBAC cannot restrict that to a label.
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies]
  verbs: [create, update, patch, delete]
# The sizes, settings and health of databases. Holdfast reads only what the presets of the watched databases ask for.
{{- include "holdfast.presetRules" . }}
# The leader: whether the goals of a policy hold.
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies/status]
  verbs: [patch]
# The leader: for which pods the API server asks Holdfast. An object holds about 400 policies. The installation makes the first object of each
# kind. The leader may not: it would make them again while the installation is removed, and they would block pods for ever.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  resourceNames: [zz-holdfast-pods, zz-holdfast-policies]
  verbs: [get, list, watch, patch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [zz-holdfast-pods-2, zz-holdfast-pods-3, zz-holdfast-pods-4, zz-holdfast-pods-5]
  verbs: [get, create, patch, delete]
# The leader: as whom its own kube-scheduler binds pods.
- apiGroups: [authentication.k8s.io]
  resources: [selfsubjectreviews]
  verbs: [create]
# The page, the dry-run API and the metrics: who asks, and whether they may see the answer.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdfast}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
---
# For you to bind to whoever scrapes the metrics. Holdfast itself does not have it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdfast-metrics-reader
  labels: {{- $labels }}
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast
  namespace: {{ $namespace }}
  labels: {{- $labels }}
rules:
# Whether a rollout is under way, and the version of kube-scheduler.
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [holdfast]
  verbs: [get]
# The Leases by which instances of Holdfast, and of kube-scheduler beside them, choose a leader. RBAC cannot restrict create to a name.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast]
  verbs: [get, patch]
{{- if .Values.scheduler.enabled }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast-scheduler]
  verbs: [get, update]
{{- end }}
# What the leader knows of the installation, for the other instances and for `holdfast status`.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [holdfast-status]
  verbs: [get, list, watch, create, patch]
{{- if not .Values.scheduler.enabled }}
# The long-lived certificates for your kube-scheduler, and the pod that shows whether it calls Holdfast.
- apiGroups: [""]
  resources: [secrets, pods]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [holdfast-extender-ca]
  verbs: [get, list, watch, update]
{{- end }}
{{- if not (include "holdfast.tlsSecret" .) }}
# The authority that signs Holdfast's certificates, and whom callers are to trust.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [holdfast-ca]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [holdfast-ca-trust]
  verbs: [get, patch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast
  namespace: {{ $namespace }}
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdfast}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
---
# Whether a node that Kubernetes still calls Ready is alive, before an eviction counts on it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast-node-leases
  namespace: kube-node-lease
  labels: {{- $labels }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast-node-leases
  namespace: kube-node-lease
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdfast-node-leases}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
{{- if .Values.scheduler.enabled }}
---
# kube-scheduler runs in the same pod, and a pod has one service account: it gets the roles that Kubernetes has for its own kube-scheduler.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast-scheduler
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-scheduler"}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast-scheduler-volumes
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:volume-scheduler"}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
{{- if .Values.scheduler.clientCertificates }}
---
# Whose certificates callers of kube-scheduler's metrics may show.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast-scheduler-authentication
  namespace: kube-system
  labels: {{- $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: {{ $namespace }}}]
{{- end }}
{{- end }}
