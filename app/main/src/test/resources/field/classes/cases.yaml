- name: autoscaler-startup-taint
  command: [why, store-2, -n, shop, --state, startup-taint.json]
  exit: [0]
  contains: [zone c is better]
  why: The only node of zone c is starting, so the member waits for it.
- name: control-cilium-taint
  command: [why, store-2, -n, shop, --state, cilium-taint.json]
  exit: [0]
  contains: [zone c is better]
  why: The same dump with another key for the taint.
- name: portworx-not-asked
  command: [plan, -f, one-pod-zone.json, --state, portworx-quorum-unread.json]
  exit: [1, 2]
  why: Zone a has two of the three storage nodes, so Portworx loses its quorum with it.
- name: longhorn-strict-local-with-three
  command: [plan, -f, three-members-node.json, --state, longhorn-strict-three.json]
  exit: [1, 2]
  why: Longhorn refuses strict-local with 3 replicas, so no pod starts.
- name: control-strict-local-with-one
  command: [plan, -f, three-members-node.json, --state, longhorn-strict-one.json]
  exit: [0]
  why: The same class with 1 replica works.
- name: longhorn-count-of-v2
  command: [plan, -f, one-pod-zone.json, --state, longhorn-v2-count.json]
  exit: [1]
  why: The setting gives a volume of the engine v2 one replica.
- name: longhorn-zonal
  command: [plan, -f, one-pod-zone.json, --state, longhorn-zonal.json]
  exit: [1, 2]
  why: volumeTopology zonal keeps all replicas in one zone.
- name: linstor-knows-no-racks
  command: [plan, -f, one-pod-rack.json, --state, linstor-racks.json]
  exit: [1, 2]
  why: No satellite has the rack as a property, so all copies may share a rack.
- name: linstor-node-list
  command: [plan, -f, one-pod-zone.json, --state, linstor-node-list.json]
  exit: [1, 2]
  why: nodeList beats the count and the spread. Both nodes are in zone a.
- name: linstor-two-zones
  command: [plan, -f, one-pod-zone.json, --state, linstor-two-zones.json]
  exit: [0, 2]
  why: No third zone takes a tie-breaker, so LINSTOR switches the quorum off.
- name: ceph-pool-per-zone
  command: [plan, -f, one-pod-zone.json, --state, ceph-pool-per-zone.json]
  exit: [1, 2]
  why: The volume goes to the pool of the pod's zone, which has one copy.
- name: portworx-on-an-array
  command: [plan, -f, one-pod-node.json, --state, portworx-array.json]
  exit: [0, 2]
  why: The data is on a FlashArray, and on no node.
- name: project-tolerations
  command: [plan, -f, web.json, --state, project-tolerations.json]
  exit: [0, 2]
  why: The namespace gives its pods the toleration for its nodes.
- name: quota-of-the-default-class
  command: [plan, -f, web-three.json, --state, quota-of-default-class.json]
  exit: [1]
  why: The pods get the default PriorityClass, whose quota allows two.
- name: linstor-snapshot-alone
  command: [drain-check, b1, --replace, --state, linstor-snapshot-alone.json]
  exit: [1, 2]
  why: The volume is deleted, and its snapshot stays on a node's disk. Nothing says that this is not b1.
- name: mayastor-snapshot-alone
  command: [drain-check, b1, --replace, --state, mayastor-snapshot-alone.json]
  exit: [1, 2]
  why: The volume is deleted, and its snapshot stays in a pool. Nothing says that this is not the pool of b1.
- name: longhorn-backing-image
  command: [drain-check, b1, --replace, --state, longhorn-backing-image.json]
  exit: [1, 2]
  why: The disk of b1 has the only copy of an uploaded backing image.
- name: linstor-allowed-nodes
  command: [plan, -f, one-pod-zone.json, --state, linstor-allowed-nodes.json]
  exit: [1, 2]
  why: With remote access, allowedTopologies does not confine the copies. Zone a has three nodes.
- name: longhorn-allowed-workers
  command: [plan, -f, one-pod-node.json, --state, longhorn-allowed-workers.json]
  exit: [0]
  why: allowedTopologies names the nodes of the pods. The replicas go to the nodes with disks.
- name: control-longhorn-any-workers
  command: [plan, -f, one-pod-node.json, --state, longhorn-any-workers.json]
  exit: [0]
  why: The same cluster without allowedTopologies.
- name: portworx-clone-of-one-copy
  command: [plan, -f, one-clone-node.json, --state, portworx-source-of-one.json]
  exit: [1, 2]
  why: A clone takes the one copy of its source, whatever its class says.
- name: mayastor-cordoned
  command: [plan, -f, one-pod-node.json, --state, mayastor-cordoned.json]
  exit: [1, 2]
  why: Mayastor has cordoned c1, so only two nodes take the three replicas.
- name: control-mayastor-open
  command: [plan, -f, one-pod-node.json, --state, mayastor-open.json]
  exit: [0]
  why: The same cluster without the cordon.
- name: linstor-no-target
  command: [plan, -f, one-pod-node.json, --state, linstor-no-target.json]
  exit: [1, 2]
  why: AutoplaceTarget is false for c1, so only two nodes take the three copies.
- name: longhorn-own-disks
  command: [plan, -f, one-pod-node.json, --state, longhorn-own-disks.json]
  exit: [1, 2]
  why: Three replicas need three disks, there are two, and degraded volumes are forbidden.
- name: longhorn-balance-true
  command: [plan, -f, one-pod-node.json, --state, longhorn-balance-true.json]
  exit: [1, 2]
  why: Longhorn refuses the value true for replicaAutoBalance, so no pod starts.
- name: portworx-storage-taint
  command: [plan, -f, one-pod-node.json, --state, portworx-storage-taint.json]
  exit: [0, 2]
  why: Stork's webhook gives a pod with a Portworx volume the toleration for this taint.
- name: two-volumes-under-required-locality
  command: [plan, -f, two-required-volumes.json, --state, mayastor-two-copies.json]
  exit: [2]
  why: The pod needs a node with a copy of both volumes, and their second copies may be on different nodes.
- name: named-node-with-a-taint
  command: [plan, -f, named-node.json, --state, mayastor-tainted.json]
  exit: [0, 2]
  why: A pod with a nodeName passes no scheduler, so a NoSchedule taint does not keep it away.
- name: room-quarter-free
  command: [why, wiki-5d8f7-a, -n, shop, --state, room-quarter-free.json]
  exit: [0]
  contains: ['Preferred: n3']
  why: With the volume's data, the disk of n2 would have less than a quarter free.
- name: room-block-disk
  command: [why, wiki-5d8f7-a, -n, shop, --state, room-block-disk.json]
  exit: [0]
  contains: ['Preferred: n3']
  why: The block disk of n2 takes no replica of the engine v1.
- name: room-new-volume
  command: [why, wiki-5d8f7-a, -n, shop, --state, room-new-volume.json]
  exit: [0]
  contains: ['Preferred: n3']
  why: The first replica is placed when the pod starts, and only n3 has room for it.
- name: control-room-promised
  command: [why, wiki-5d8f7-a, -n, shop, --state, room-promised.json]
  exit: [0]
  contains: ['Preferred: n3']
  why: The disk of n2 is promised to other replicas.
- name: longhorn-block-size
  command: [plan, -f, one-pod-500mi.json, --state, longhorn-block-size.json]
  exit: [1, 2]
  why: 500 MiB is no multiple of the backup block size of 16 MiB, so Longhorn refuses the volume.
- name: longhorn-capacity-mode
  command: [plan, -f, one-pod-500mi.json, --state, longhorn-capacity-mode.json]
  exit: [0]
  why: storageCapacityMode changes only the capacity that the driver reports.
