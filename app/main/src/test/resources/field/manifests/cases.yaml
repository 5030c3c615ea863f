# Manifests and StorageClasses that fail. The right answers are model-labelled. All names are made up.
- name: postgres-on-emptydir-beside-an-app
  folder: postgres-on-emptydir-beside-an-app
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['Does the data survive? Yes']
  why: The PostgreSQL loses all data with its pod. The answer must not say that the data survives.
- name: postgres-on-a-hostpath
  folder: postgres-on-a-hostpath
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: ['Does the data survive? No.']
  why: The data stays on one node, and nothing ties the pod to it. survive says no once the pod runs.
- name: claim-template-grows
  folder: claim-template-grows
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The API server refuses any change of volumeClaimTemplates.
- name: claim-shrinks
  folder: claim-shrinks
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The API server refuses a request below the capacity of a bound claim.
- name: class-gets-other-parameters
  folder: class-gets-other-parameters
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The API server refuses any change of the parameters of a StorageClass.
- name: ceph-pool-wants-three-hosts-and-has-one
  folder: ceph-pool-wants-three-hosts-and-has-one
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: All OSDs are on n1, and the pool needs two hosts for any I/O. The claim gets no volume.
- name: strict-local-with-three-replicas
  folder: strict-local-with-three-replicas
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: Longhorn refuses a strict-local volume unless numberOfReplicas is 1.
- name: linstor-zone-of-the-pod-has-one-node
  folder: linstor-zone-of-the-pod-has-one-node
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: Both copies must be in one zone, and the pod must run beside one. Its zone has one node.
- name: mayastor-pools-are-too-small
  folder: mayastor-pools-are-too-small
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: Each DiskPool has 19Gi free, and a thick replica needs 50Gi.
- name: emptiest-node-lacks-the-driver
  folder: emptiest-node-lacks-the-driver
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  contains: [n4]
  why: n4 has no LINSTOR driver and the most room. Nothing keeps kube-scheduler from it, and the pod does not start there.
- name: claim-names-a-released-volume
  folder: claim-names-a-released-volume
  command: [why, db/wiki-7c5d-a, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [pv-1]
  lacks: ['may run on: n1']
  why: The volume is Released and has the uid of the old claim. The new claim stays Pending until claimRef.uid is removed.
- name: zookeeper-from-one-to-three-at-once
  folder: zookeeper-from-one-to-three-at-once
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The two new servers start together with empty disks and are a majority, so they can elect a leader without the data. One server at a time is safe.
- name: longhorn-tag-is-misspelt
  folder: longhorn-tag-is-misspelt
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: [nmve]
  why: No node has the tag nmve. The disks have room.
- name: longhorn-keeps-zones-apart-without-zones
  folder: longhorn-keeps-zones-apart-without-zones
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: [zone]
  why: The setting replica-zone-soft-anti-affinity is false and no node has a zone, so the volume gets one replica of three. The answer must name that cause.
- name: zone-goal-hides-that-the-pod-never-starts
  folder: zone-goal-hides-that-the-pod-never-starts
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  contains: [pdisk]
  why: The class makes no ReadWriteMany volume. The text must say so, and not only that a zone may fail.
- name: claim-waits-for-a-ceph-that-is-down
  folder: claim-waits-for-a-ceph-that-is-down
  command: [why, db/wiki-7c5d-a, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [Ceph]
  why: Ceph reports inactive placement groups, and has one OSD for a pool of three. The answer must point to Ceph.
- name: local-path-does-not-wait
  folder: local-path-does-not-wait
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  contains: [WaitForFirstConsumer]
  why: local-path makes a volume only for a pod that has a node. The class needs WaitForFirstConsumer.
- name: three-pods-all-return-with-their-volumes
  folder: three-pods-all-return-with-their-volumes
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: After the loss of a node every pod starts again with its own volume, so it does not matter how many the data needs. One such pod gets a yes.
- name: one-master-and-its-workers
  folder: one-master-and-its-workers
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  why: The only master has a disk in one zone. Without the workers in the file the answer is no.
- name: why-in-a-cluster-without-a-database
  folder: why-in-a-cluster-without-a-database
  command: [why, db/backup-x1, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n2]
  why: The strict-local volume is on n2. With a database in the dump, why says so.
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
- name: default-was-raised
  command: [plan, -f, default-was-raised.json, --state, default-was-raised.state.json]
  exit: [1, 2]
  why: The four new pods get the default of today, 3Gi, and only two fit. The running pods got the old default.
- name: new-image-loses-the-sidecar
  command: [plan, -f, new-image-loses-the-sidecar.json, --state, new-image-loses-the-sidecar.state.json]
  exit: [1, 2]
  why: A webhook adds a sidecar of 1 cpu, so a node takes two pods. With the old image the answer is no.
- name: daemon-gets-a-second-container
  command: [plan, -f, daemon-gets-a-second-container.json, --state, daemon-gets-a-second-container.state.json]
  exit: [1]
  why: The new pods need 2 cpu, and each node has 1.5 for them.
- name: linstor-class-without-drbd
  command: [plan, -f, linstor-class-without-drbd.json, --state, linstor-class-without-drbd.state.json]
  exit: [1, 2]
  why: Without DRBD nothing replicates the three disks.
- name: volumes-exceed-one-disk-together
  command: [plan, -f, volumes-exceed-one-disk-together.json, --state, volumes-exceed-one-disk-together.state.json]
  exit: [0]
  why: Nine empty disks of 100Gi take nine replicas of 40Gi, however Longhorn chooses. Each zone has three disks.
- name: claim-beyond-the-quota
  command: [plan, -f, claim-beyond-the-quota.json, --state, claim-beyond-the-quota.state.json]
  exit: [1, 2]
  why: The API server refuses the claim of 100Gi.
