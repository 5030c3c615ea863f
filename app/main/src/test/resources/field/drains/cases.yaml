# Public bug reports about drains and moves, rebuilt with made-up names. The right answers are model-labelled.
- name: scale-in-left-the-zones-uneven
  folder: scale-in-left-the-zones-uneven
  command: [waves, --state, cluster.yaml]
  exit: [1, 2]
  why: The zones have 3, 2 and 1 pods. An evicted pod of zone a breaks the spread in the only zone of its volume, so it stays Pending when its node is back, and the first wave never ends.
- name: uncordon-does-not-bring-the-pod-back
  folder: scale-in-left-the-zones-uneven
  command: [plan, --drain, a1, --state, cluster.yaml]
  exit: [1]
  lacks: [until a1 is back]
  why: The same. To uncordon a1 does not bring the pod back.
- name: plan-drain-empties-the-primary
  folder: plan-drain-empties-the-primary
  command: [plan, --drain, a2, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [replace orders-1 by an empty]
  why: orders-1 is the primary, and replication is asynchronous. survive names the standby on the same dump.
- name: budget-left-from-three-instances
  folder: budget-left-from-three-instances
  command: [waves, n2, --state, cluster.yaml]
  exit: [1, 2]
  contains: [db/orders]
  why: The budget needs 1 of 1 standby. No switchover changes that, so n2 never drains.
- name: osd-out-for-weeks-and-ceph-healthy
  folder: osd-out-for-weeks-and-ceph-healthy
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [0, 2]
  why: The OSD has been down for 20 days, and Ceph says HEALTH_OK now. So it is out, and all data has three copies. Unknown would be fair, no is wrong.
- name: strict-local-volume-has-faulted
  folder: strict-local-volume-has-faulted
  command: [drain-check, n2, --state, cluster.yaml]
  exit: [1]
  lacks: [wait until orders-1 is back, give volume db/orders-2 a copy]
  why: The only copy of orders-1 has failed on a Ready node, so waiting does not help. A strict-local volume can have no second copy.
- name: longhorn-is-bringing-a-copy
  folder: longhorn-is-bringing-a-copy
  command: [locality, --state, cluster.yaml]
  exit: [0]
  lacks: [restart to n1, not tried]
  why: Longhorn is filling a copy on the pod's node. A restart is needless.
- name: broker-and-controller-share-a-budget
  folder: broker-and-controller-share-a-budget
  command: [waves, n1, --state, cluster.yaml]
  exit: [1]
  contains: [bus-kafka]
  lacks: [leave it as it is]
  why: Strimzi never changes this budget by itself. Its size is a field of the Kafka.
- name: two-of-three-copies-on-one-node
  folder: two-of-three-copies-on-one-node
  command: [drain-check, n2, --state, cluster.yaml]
  exit: [0]
  contains: [wiki]
  why: Two of the three copies of the volume are on n2. The drain is allowed, and the answer should name the volume that is left with one.
- name: crashing-pod-under-a-budget-of-zero
  folder: crashing-pod-under-a-budget-of-zero
  command: [waves, n1, --state, cluster.yaml]
  exit: [1]
  contains: [PodDisruptionBudget]
  lacks: [lose data]
  why: MirrorMaker keeps no data. The budget keeps the pod because it is not Ready, and that blocks the drain.
- name: provisioner-of-minikube
  folder: provisioner-of-minikube
  command: [drain-check, minikube, --state, cluster.yaml]
  exit: [0]
  why: A provisioner that mounts /tmp is no database.
