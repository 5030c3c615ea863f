apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdfast-drain}
rules:
- {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch]}
- {apiGroups: [""], resources: [pods], verbs: [list, watch]}
- {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
- {apiGroups: [""], resources: [persistentvolumes, persistentvolumeclaims], verbs: [list, watch]}
- {apiGroups: [apps], resources: [statefulsets, deployments], verbs: [list, watch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes, csidrivers], verbs: [list, watch]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch]}
- {apiGroups: [holdfast.dev], resources: [dataplacementpolicies, datareports], verbs: [list, watch]}
# For the Leases of nodes. Without it, a Ready node counts as alive, and is back after --restart-wait.
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
# As that manual asks for, it also reads the storage system.
- {apiGroups: [longhorn.io], resources: [volumes, replicas, nodes, settings], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdfast-drain, namespace: kube-system}
rules:
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [holdfast-drain], verbs: [update, delete]}
