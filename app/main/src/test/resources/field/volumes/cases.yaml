# The right answers are model-labelled. All names are made up.
- name: advice-empties-the-primary
  folder: advice-empties-the-primary
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [orders-2]
  lacks: ['To fix it: replace orders-1 by an empty']
  why: Both instances are on n1, and orders-1 is the primary. To rebuild the standby elsewhere helps as much, and loses no write.
- name: rolling-update-is-sent-away-from-its-volume
  folder: rolling-update-is-sent-away-from-its-volume
  command: [why, db/wiki-9f8e-a, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['Preferred: n2', 'Preferred: n3']
  why: The old pod keeps the ReadWriteOnce volume on n1 until the new one is Ready. On another node the new pod never starts.
- name: dead-node-keeps-the-volume
  folder: dead-node-keeps-the-volume
  command: [why, db/wiki-7c5d-b, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n1]
  lacks: ['may run on: n2, n3 None of them']
  why: The volume is still attached to the dead node n1. The answer must begin with that, because the pod starts nowhere until n1 is fenced.
- name: attachment-to-a-deleted-node
  folder: attachment-to-a-deleted-node
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n1]
  why: A VolumeAttachment keeps the volume on n1, which was deleted. The answer must name that node or that attachment.
- name: only-pod-never-started
  folder: only-pod-never-started
  command: [survive, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: The only pod has waited for its volume on a Ready node for 30 minutes. The database is down without any failure, and a restart does not help.
- name: portworx-no-copy-is-online
  folder: portworx-no-copy-is-online
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['may run on: n3 to n5 No node is preferred']
  why: Both copies are on nodes that are down. The answer must begin with that, because no node can mount the volume.
- name: only-one-node-has-free-storage
  folder: only-one-node-has-free-storage
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n2]
  lacks: ['may run on: n1']
  why: The claim asks for 50Gi. By the CSIStorageCapacity objects only n2 has that, and kube-scheduler follows them.
- name: longhorn-volume-attached-without-a-pod
  folder: longhorn-volume-attached-without-a-pod
  command: [waves, n1, --state, cluster.yaml]
  exit: [1, 2]
  why: A volume was attached to n1 through Longhorn itself. No eviction detaches it, so Longhorn never lifts the budget of the instance manager.
- name: longhorn-still-copies-from-a-cordoned-node
  folder: longhorn-still-copies-from-a-cordoned-node
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [until the node is cordoned;]
  why: The node is cordoned already. The budget stays until two rebuilds have ended.
- name: one-pgpool
  folder: one-pgpool
  command: [survive, --state, cluster.yaml]
  survives: {node: restart}
  why: Clients connect through the only Pgpool pod. Without n2 they wait until it has started elsewhere.
- name: pgpool-is-down
  folder: pgpool-is-down
  command: [survive, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: The only Pgpool pod has not been Ready for 30 minutes, so no client of its Service reaches the database.
- name: mayastor-etcd-beside-the-pod
  folder: mayastor-etcd-beside-the-pod
  command: [survive, -n, db, --fail-on, unknown, --state, cluster.yaml]
  exit: [1, 2]
  why: The only etcd of Mayastor has its disk on n1, beside the database. Without it Mayastor publishes the volume on no other node.
- name: kubevirt-hotplugged-disk
  folder: kubevirt-hotplugged-disk
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [add a node that hp-volume, pod/hp-volume-q4w8z -n db holdfast.dev/may-pause]
  why: The hotplug pod follows its virtual machine, which must migrate first. No new node helps, and to evict that pod takes the disk from the running machine.
- name: linstor-no-does-not-name-the-dead-node
  folder: linstor-no-does-not-name-the-dead-node
  command: [survive, --advice, --state, cluster.yaml]
  exit: [0]
  contains: [n1]
  why: Both volumes have a copy on n1, which is down. With n1 back, both survive the loss of a node.
- name: storage-class-allows-no-node
  folder: storage-class-allows-no-node
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['To do: add a node that matches the nodeSelector, the node affinity and the volumes']
  why: The allowedTopologies of the StorageClass have a value that no label can have. No new node helps.
- name: failed-standby-is-not-named
  folder: failed-standby-is-not-named
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [1]
  contains: [orders-2]
  why: The standby exists, and its pod has the phase Failed. The answer must name it.
- name: pending-pod-of-an-old-template
  folder: pending-pod-of-an-old-template
  command: [why, db/shop-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['To do: ask for less memory']
  why: The template asks for 1Gi already. The StatefulSet does not replace the pending pod of the old revision, so somebody must delete it.
- name: majority-offered-for-kafka-brokers
  folder: majority-offered-for-kafka-brokers
  command: [drain-check, a1, --state, cluster.yaml]
  exit: [1, 2]
  lacks: [holdfast.dev/data=majority]
  why: Broker 3 is gone while it still has partitions. Brokers do not work by majority, and the offered annotation turns this answer into a yes.
- name: export-without-pods
  folder: export-without-pods
  command: [survive, --state, cluster.yaml]
  exit: [0, 2, 65]
  lacks: [no member has a pod yet, it is stopped, cannot be read or written now]
  why: The file has no pod at all, and the StatefulSet says that three are Ready. The file lacks the pods, not the cluster.
- name: plan-on-the-default-class-of-longhorn
  folder: plan-on-the-default-class-of-longhorn
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: The members must be on three nodes. Each volume gets a copy on all three and attaches anywhere, so Immediate binding decides nothing.
- name: cloudnativepg-isolation
  command: [survive, -n, db, --fail-on, unknown, --state, cloudnativepg-isolation.json]
  exit: [1]
  contains: [isolation]
  lacks: [Patroni]
  why: Without the API server and one instance, the isolation check stops the surviving primary.
- name: one-mysql-router
  command: [survive, --state, one-mysql-router.yaml]
  survives: {zone: restart, node: restart}
  why: Clients connect through the only router.
- name: a-router-holds-up-no-drain
  command: [drain-check, a1, --state, one-mysql-router.yaml]
  exit: [0]
  why: The router starts on another node, and two members stay.
- name: operator-held-in-one-zone
  command: [survive, --state, operator-held-in-one-zone.yaml]
  survives: {zone: 'no'}
  why: Zone a has the primary, and the operator that would promote a standby can run nowhere else.
- name: numbered-releases
  command: [drain-check, a1, --state, numbered-releases.yaml]
  exit: [0]
  why: site1 and site2 are two releases of a chart, and no members of one database.
- name: copies-in-one-zone
  command: [survive, --state, copies-in-one-zone.yaml]
  exit: [0]
  contains: [keep a copy of PVC d-k-0 on b1, move k-1 from a1 to c1]
  lacks: [add member]
  why: The cluster has grown from one node. Two members and their copies must move, and none need be added.
- name: warned-on-one-node
  command: [survive, --state, warned-on-one-node.yaml]
  exit: [0]
  contains: [move k-0 from a1 to c1, Delete the pod]
  why: A policy that warns still scores the nodes of a new pod. The file spells true in capitals.
- name: scheduler-that-never-asks
  command: [why, db/mail-0, --state, other-scheduler.yaml]
  exit: [0]
  contains: [tenant-scheduler does not ask Holdfast]
  lacks: [scores its nodes, 'Preferred:']
  why: The namespace has locality, but the pod's scheduler gets no scores.
- name: mayastor-never-attached
  command: [why, shop/wiki-5d8f7-a, --state, mayastor-never-attached.json]
  exit: [0]
  contains: ['may run on: n1, n2']
  why: The server reports healthy for another volume, so this one is new. Its first attachment uses all replicas.
- name: mayastor-never-attached-keeps-its-replicas
  command: [drain-check, n1, --replace, --state, mayastor-never-attached.json]
  exit: [1, 2]
  why: A missing field does not prove that the other replica has the data.
- name: mayastor-without-health
  command: [why, shop/wiki-5d8f7-a, --state, mayastor-without-health.json]
  exit: [0]
  contains: [may run on no node]
  why: This server may be too old to report healthy, so a replica may be stale.
- name: scheduling-group-never-asks
  command: [why, db/mail-0, --state, scheduling-group.yaml]
  exit: [0]
  contains: [is in a scheduling group]
  lacks: [scores its nodes, 'Preferred:']
  why: All pods of a group must name one scheduler, so the webhook leaves this one alone.
