# The right answers are model-labelled. All names are made up.
- name: linstor-copies-on-hypervisors
  command: [survive, --state, linstor-copies-on-hypervisors.yaml]
  survives: {node: restart}
  why: Both copies are UpToDate on satellites that are ONLINE and are no Kubernetes nodes. The pod is Ready, and any worker can attach the volume.
- name: linstor-outside-two-of-three-drained
  command: [drain-check, n1, n2, --state, linstor-outside-two-of-three-drained.yaml]
  exit: [1]
  why: Three Ready members of MongoDB have their volumes on storage servers outside the cluster. Two of them down are no majority.
- name: renamed-node-advice-deletes-the-only-data
  command: [survive, --state, renamed-node-advice-deletes-the-only-data.yaml]
  exit: [0]
  contains: [n1.lan]
  lacks: ['Delete PVC data-shop-0 and then the pod, so that it starts empty']
  why: No other member has the data, and the disk may be there under a new host name. The first step is a volume that names the new node.
- name: hostname-label-is-not-the-node-name
  command: [survive, --state, hostname-label-is-not-the-node-name.yaml]
  exit: [0]
  lacks: [no longer exists, Delete PVC]
  why: The node with the label hostname=n1 is Ready and only cordoned, so the data is there.
- name: longhorn-strict-local-without-affinity
  command: [why, db/docs-2, --state, longhorn-strict-local-without-affinity.yaml]
  exit: [0]
  contains: ['may run on: n3']
  lacks: ['may run on: n3 to n5']
  why: Longhorn attaches a strict-local volume only on the node of its copy. Before 1.4.3 it wrote no node affinity.
- name: node-without-the-csi-driver
  command: [why, db/wiki-7c5d-a, --state, node-without-the-csi-driver.yaml]
  exit: [0]
  contains: ['may run on: n1, n2']
  why: Neither the CSINode of n3 nor its annotation csi.volume.kubernetes.io/nodeid has the driver, which the other nodes list.
- name: longhorn-share-manager-on-the-drained-node
  command: [drain-check, n1, --state, longhorn-share-manager-on-the-drained-node.yaml]
  exit: [0, 2]
  contains: [shop]
  why: The NFS server of the volume of shop-0 runs on n1, so its reads and writes hang until that server runs elsewhere.
- name: two-disks-in-two-zones
  command: [why, db/sql-0, --state, two-disks-in-two-zones.yaml]
  exit: [0, 1, 2]
  contains: [may run on no node]
  lacks: [add a node that matches]
  why: One disk is in zone a and one in zone b, so no new node can help.
- name: restored-claim-selects-a-node-that-is-gone
  command: [why, db/shop-0, --state, restored-claim-selects-a-node-that-is-gone.yaml]
  exit: [0, 1, 2]
  contains: [old-7]
  why: The claim has no volume. Its annotation selected-node names a node of the old cluster, and must be removed.
- name: azure-disk-without-a-zone
  command: [why, db/shop-0, --state, azure-disk-without-a-zone.yaml]
  exit: [0, 1, 2]
  contains: [may run on no node]
  lacks: [in zone .]
  why: The disk has no zone and the selected pool has zones. The answer prints an empty zone.
- name: longhorn-affinity-left-from-strict-local
  command: [why, db/shop-0, --state, longhorn-affinity-left-from-strict-local.yaml]
  exit: [0]
  contains: [affinity]
  why: All nodes have a current copy. Only the node affinity of the PersistentVolume ties the pod, and the answer does not name it.
- name: longhorn-both-copies-in-one-zone
  command: [advise, --state, longhorn-both-copies-in-one-zone.yaml]
  exit: [0]
  contains: [zone-b]
  lacks: [it needs a volume that other nodes can use]
  why: Other nodes can use the volume already. What helps is a copy in zone b.
- name: two-zones-promotion-needs-the-api-server
  folder: two-zones-promotion-needs-the-api-server
  command: [survive, -n, db, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: Zone a has the primary and two of three members of the etcd of Kubernetes. Without the API server CloudNativePG promotes nobody.
- name: two-servers-restart-needs-the-api-server
  folder: two-servers-restart-needs-the-api-server
  command: [survive, -n, db, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: With one of two etcd members lost, nothing can start the pod on the other node.
- name: cloudnativepg-operator-beside-the-primary
  folder: cloudnativepg-operator-beside-the-primary
  command: [plan, --lose, node=n1, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [operator]
  why: The only operator pod goes with the primary. No standby is promoted until Kubernetes replaces that pod, by default after five minutes, and the answer must say so.
- name: topolvm-has-no-free-storage
  folder: topolvm-has-no-free-storage
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [free storage]
  why: The capacity of the only node is 0, and the condition PodScheduled of the pod says so.
- name: spread-constraint-against-a-bound-volume
  folder: spread-constraint-against-a-bound-volume
  command: [why, db/zk-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [may run on no node]
  why: The volume is in zone a, which has two members while the others have one. A third would break maxSkew 1.
- name: spread-constraint-without-zone-labels
  folder: spread-constraint-without-zone-labels
  command: [why, db/find-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [topology.kubernetes.io/zone]
  why: No node has the label of the constraint, so there is no domain with the fewest pods.
- name: fencing-does-not-move-embedded-etcd
  folder: fencing-does-not-move-embedded-etcd
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [out-of-service]
  lacks: [etcd-n2 may start on another node]
  why: Fencing frees the volume of wiki. The etcd member is a part of its machine, and starts nowhere else.
- name: log-agent-counts-as-a-database
  folder: log-agent-counts-as-a-database
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [0]
  why: The agent mounts only directories of the system, and keeps no data.
- name: cluster-info-dump-with-its-last-line
  folder: cluster-info-dump-with-its-last-line
  command: [survive, --state, dump.txt]
  survives: {node: 'yes'}
  why: Older versions of kubectl end this output with a line of plain text.
- name: kubevirt-live-migration
  folder: kubevirt-live-migration
  command: [waves, --state, cluster.yaml]
  exit: [0]
  lacks: [is down until virt-launcher]
  why: The eviction starts a live migration of this LiveMigratable machine. Its budget keeps the pod only until that has ended.
- name: member-preempts-stateless-pods
  folder: member-preempts-stateless-pods
  command: [waves, n1, --state, cluster.yaml]
  exit: [0, 2]
  why: With priority 1000 the member takes the room of a web pod with priority 0. plan --drain already says unknown here.
- name: autoscaler-startup-taint
  command: [why, store-2, -n, shop, --state, startup-taint.json]
  exit: [0]
  contains: [zone c is better, has lost the temporary taint]
  lacks: [remove the taint]
  why: The only node of zone c is starting, so the member waits for it.
- name: node-under-maintenance
  command: [drain-check, n1, --state, node-under-maintenance.json]
  exit: [0]
  why: The Node Maintenance Operator removes its taint together with its cordon.
- name: only-copies-beside-the-primary
  command: [survive, --state, only-copies-beside-the-primary.yaml]
  exit: [0]
  contains: [keep a copy of PVC orders-2 on n2]
  lacks: [by an empty, move orders-1]
  why: orders-1 is the primary, and replication is asynchronous. A copy of a standby's volume on its own node is enough.
- name: storage-nodes-survive
  command: [survive, --state, storage-nodes.yaml]
  exit: [0]
  contains: [on s3]
  lacks: [data-bus-1 on n2, data-bus-2 on n3, best-effort]
  why: Only s1 to s3 have disks, and s3 holds no copy yet. No copy can follow a pod to n1, n2 or n3.
- name: storage-nodes-locality
  command: [locality, -n, db, --state, storage-nodes.yaml]
  exit: [0]
  contains: [first give n1 a disk in longhorn]
  lacks: [add a copy]
  why: The nodes of the pods have no disks.
- name: single-copies-on-one-node
  command: [survive, --state, single-copies-on-one-node.yaml]
  exit: [0]
  contains: [data-bus-2 on s3, are both on s2, "dataLocality: best-effort"]
  why: The pods run apart, but the only copies of bus-1 and bus-2 are on s2.
- name: strict-local-on-another-node
  command: [why, db/bus-2, --state, strict-local-on-another-node.yaml]
  exit: [0, 1]
  contains: [attaches only on s2, delete the pod]
  lacks: [read in its events]
  why: Longhorn refuses to attach a strict-local volume away from its replica, and a bound pod keeps its node.
- name: hot-plugged-disk
  command: [why, db/hp-volume-x, --state, hot-plugged-disk.yaml]
  exit: [0, 1]
  contains: [run the virtual machine where its hot-plugged disk attaches (n2)]
  lacks: [pod template]
  why: KubeVirt ties this pod to the node of its virtual machine, and it has no template.
- name: nine-pods-and-room-for-one-copy
  command: [plan, --drain, n1, -o, json, --state, nine-pods-and-room-for-one-copy.state.json]
  exit: [0, 1, 2]
  contains: ['"node" : "n2"', '"node" : "n3"']
  why: Only n4 has room, for one copy. Eight pods stay remote anywhere, so the empty nodes n2 and n3 get some of them.
