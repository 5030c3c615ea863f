# The permissions of holdfast drain and holdfast move --to-copies. Bind both roles to the user who runs them.
# To query databases and give members new PVCs, as drain --replace and move do, use replace.yaml.
# Only nodes and pods require watch. Without it, the drain lists the other kinds repeatedly, which is slow in a large cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdfast-drain}
rules:
- {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch]}
- {apiGroups: [""], resources: [pods], verbs: [list, watch]}
- {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
- {apiGroups: [""], resources: [persistentvolumes, persistentvolumeclaims], verbs: [list, watch]}
- {apiGroups: [apps], resources: [statefulsets, deployments], verbs: [list, watch]}
- {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes, csidrivers], verbs: [list, watch]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch]}
- {apiGroups: [holdfast.dev], resources: [dataplacementpolicies, datareports], verbs: [list, watch]}
# For the Leases of nodes. Only a drain without --replace runs without it: a Ready node then counts as alive.
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
# For --replace with LINSTOR or Mayastor.
- {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents], verbs: [list]}
# Only with Longhorn. The last two rules are for --replace.
- {apiGroups: [longhorn.io], resources: [volumes, replicas, nodes, settings, backingimages], verbs: [get, list, watch]}
- {apiGroups: [longhorn.io], resources: [nodes], verbs: [patch]}
- {apiGroups: [longhorn.io], resources: [replicas], verbs: [delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdfast-drain, namespace: kube-system}
rules:
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [holdfast-drain], verbs: [update, delete]}
