# All permissions of holdfast drain --replace and holdfast move. For reboots, drain.yaml is enough.
# Apply this file, and bind its three roles to the user who replaces nodes:
#
#   kubectl create clusterrolebinding holdfast-replace --clusterrole=holdfast-replace --user=USER
#   kubectl create rolebinding holdfast-replace -n kube-system --role=holdfast-replace --user=USER
#   kubectl create rolebinding holdfast-replace-members -n NAMESPACE --clusterrole=holdfast-replace-members --user=USER
#
# Repeat the last command for each namespace with a database.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdfast-replace}
rules:
# Cordons and annotates nodes, and evicts their pods.
- {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch]}
- {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
# Finds the databases, their data and their goals. Add the resources of your operators and storage systems.
- {apiGroups: [""], resources: [pods, persistentvolumes, persistentvolumeclaims], verbs: [list, watch]}
- {apiGroups: [apps], resources: [statefulsets, deployments], verbs: [list, watch]}
- {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes, csidrivers], verbs: [list, watch]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch]}
- {apiGroups: [holdfast.dev], resources: [dataplacementpolicies, datareports], verbs: [list, watch]}
# Optional: attachments, free disk space, and what admission does to a new pod. Commands skip the kinds that you may not list.
- {apiGroups: [storage.k8s.io], resources: [volumeattachments, csistoragecapacities], verbs: [list]}
- {apiGroups: [""], resources: [namespaces, limitranges, resourcequotas], verbs: [list]}
- {apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [list]}
- {apiGroups: [resource.k8s.io], resources: [deviceclasses], verbs: [list]}
# The Leases of nodes show a node that has just failed. The Lease holdfast-drain records the wiped disks.
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
# Whether Holdfast is installed, and can keep a member stopped while its PVCs are deleted.
- {apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations], resourceNames: [zz-holdfast-pods], verbs: [get]}
# Only with LINSTOR or Mayastor: the snapshots that are lost with a node's disks.
- {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents], verbs: [list]}
# Only with Longhorn: finds the copies on a node, turns off scheduling there, and deletes its Replicas.
- {apiGroups: [longhorn.io], resources: [volumes, replicas, nodes, settings, backingimages], verbs: [get, list, watch]}
- {apiGroups: [longhorn.io], resources: [nodes], verbs: [patch]}
- {apiGroups: [longhorn.io], resources: [replicas], verbs: [delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdfast-replace, namespace: kube-system}
rules:
# The lock that keeps two drains apart. RBAC cannot restrict create to a name.
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [holdfast-drain], verbs: [update, delete]}
---
# Bind this role only with RoleBindings. Whoever may patch StatefulSets or get Secrets has all
# credentials of the namespace, so a ClusterRoleBinding would hand over the whole cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdfast-replace-members}
rules:
# Queries a database before a disk is destroyed. Leave out these three rules if a reporter keeps its report fresh.
- {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}
# The database's login and certificates. Holdfast gets each Secret by name, so you can add resourceNames.
- {apiGroups: [""], resources: [secrets], verbs: [get]}
# The database's settings, such as its port.
- {apiGroups: [""], resources: [configmaps], verbs: [get]}
# holdfast move waits for the member's pod, and reads in the policy's status whether Holdfast is ready.
- {apiGroups: [""], resources: [pods], verbs: [get]}
- {apiGroups: [holdfast.dev], resources: [dataplacementpolicies], verbs: [get]}
# It parks the member and records its progress, both in annotations of the StatefulSet.
- {apiGroups: [apps], resources: [statefulsets], verbs: [get, patch]}
# It deletes the member's PVCs, which the StatefulSet then recreates empty.
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, delete]}
