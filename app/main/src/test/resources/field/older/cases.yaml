- name: daemons-surge-without-room
  command: [plan, -f, agent-surges.json, --state, agents-run.json]
  exit: [1, 2]
  why: With maxSurge the new pod of 10Gi must start beside the old one, on a node of 16Gi.
- name: ceph-pool-by-zone-without-zones
  folder: ceph-pool-by-zone-without-zones
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: No OSD has a zone, so Ceph places no data of the pool.
- name: local-path-for-many-nodes
  folder: local-path-for-many-nodes
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  contains: [ReadWriteMany]
  why: local-path refuses ReadWriteMany unless it is set up for a shared file system.
- name: cloudnativepg-export-without-pods
  folder: cloudnativepg-export-without-pods
  command: [survive, --state, cluster.yaml]
  exit: [0, 2, 65]
  lacks: [no member has a pod yet, it is stopped, cannot be read or written now]
  why: The file has no pod at all, and the Cluster says that two instances are Ready.
- name: longhorn-detaches-when-cordoned
  folder: longhorn-detaches-when-cordoned
  command: [waves, n1, --state, cluster.yaml]
  exit: [0]
  why: With this setting Longhorn detaches the volume itself.
- name: longhorn-leaves-what-kubernetes-has-attached
  folder: longhorn-detaches-when-cordoned
  command: [waves, n1, --state, cluster.yaml, --state, attached-by-kubernetes.yaml]
  exit: [1]
  contains: [is attached to n1 without a pod]
  why: The setting ends only the attachments that were made through Longhorn's own API.
- name: linstor-affinity-names-an-evacuated-node
  folder: linstor-affinity-names-an-evacuated-node
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [its data is on n3]
  lacks: [add a node, Delete PVC]
  why: The data is on n3, and only the affinity of the PersistentVolume is old. A new node does not help.
- name: advice-for-a-faulted-member
  folder: strict-local-volume-has-faulted
  command: [survive, --advice, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [replace orders-1 by an empty member]
  lacks: ['`lose 1 node`: - set quorum', ran out of time]
  why: The only advice must not be to give up synchronous replication. To make orders-1 again restores the goal.
- name: only-pod-crashes-in-its-zone
  folder: only-pod-crashes-in-its-zone
  command: [survive, --state, cluster.yaml]
  exit: [0]
  lacks: ['(metrics-7c5d-a) NO: it is tied to zone']
  why: metrics is down now. Its zone is not the reason.
- name: longhorn-class-places-the-share-manager
  folder: longhorn-class-places-the-share-manager
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  contains: ['Does the data survive? Yes']
  why: The selector places the file server and no replica, and every node matches it.
- name: drain-while-a-copy-is-rebuilt
  folder: drain-while-a-copy-is-rebuilt
  command: [drain-check, n2, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n1]
  why: n1 is being rebuilt, so the drain leaves one current copy of three. The answer must say so.
- name: longhorn-keeps-what-kubernetes-has-attached
  folder: longhorn-detaches-when-cordoned
  command: [waves, n1, --state, cluster.yaml, --state, attachment.yaml]
  exit: [1]
  why: The setting ends only an attachment that a person has made.
- name: unchanged-daemons-do-not-surge
  command: [plan, -f, agent-stays.json, --state, agents-run.json, --state, agent-stays.json]
  exit: [0]
  why: The stored DaemonSet is the same, so no pod is replaced.
- name: daemons-without-their-stored-object
  command: [plan, -f, agent-stays.json, --state, agents-run.json]
  exit: [2]
  contains: [cannot tell whether this replaces the pods]
  why: The image is the same, but the state lacks the DaemonSet. Another field may differ, and that update would hang.
