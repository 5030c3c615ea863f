- name: move-while-the-operator-is-down
  folder: move-while-the-operator-is-down
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [1, 2]
  why: Only the operator recreates pay-2, and its one pod is not Ready. The database would lose its only standby.
- name: move-while-the-operator-is-paused
  folder: move-while-the-operator-is-paused
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [1, 2]
  why: With cnpg.io/reconciliationLoop=disabled, the operator recreates no pod.
- name: control-move-while-the-operator-runs
  folder: control-move-while-the-operator-runs
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [0]
  why: The standby can follow its network volume into another zone.
- name: zonal-copy-cannot-leave-its-zone
  command: [drain-check, a2, --state, zonal-copy-cannot-leave-its-zone.state.json]
  exit: [1, 2]
  why: Under block-for-eviction the copy on a2 must move first. The Volume's topologyRequirement allows only zone a, which has no third node. The drain would hang.
- name: control-zonal-copy-has-a-node
  command: [drain-check, a2, --state, control-zonal-copy-has-a-node.state.json]
  exit: [0]
  why: a3 can take the copy.
- name: zonal-volumes-follow-their-members
  command: [plan, -f, zonal-volumes-follow-their-members.json, --state, zonal-volumes-follow-their-members.state.json]
  exit: [0]
  why: The three members must run in three zones. With WaitForFirstConsumer and volumeTopology zonal, each copy stays in the zone of its member, which has one node.
- name: lvm-disks-take-no-replica
  command: [plan, -f, one-pod-with-three-copies.json, --state, lvm-disks-take-no-replica.state.json]
  exit: [1, 2]
  why: Two of three nodes have only an lvm disk, which takes no replica of the v1 engine. The volume gets one copy.
- name: control-block-disks-take-no-replica
  command: [plan, -f, one-pod-with-three-copies.json, --state, control-block-disks-take-no-replica.state.json]
  exit: [1]
  why: The same with disks of the type block.
- name: strict-local-is-skipped-in-a-drain
  command: [drain-check, a1, --state, strict-local-is-skipped-in-a-drain.state.json]
  exit: [0]
  why: With skip-strict-local-volume-eviction-on-node-drain, Longhorn 1.14 lifts its budget on a cordoned node once the replica has stopped.
- name: other-hwameistor-copy-is-on-a-small-node
  folder: other-hwameistor-copy-is-on-a-small-node
  command: [survive, -A, --state, cluster.yaml]
  survives: {node: 'no'}
  why: HwameiStor attaches a volume only on a node with a copy. The pod does not fit on n2, and n3 has no copy.
- name: linstor-node-without-drbd
  folder: linstor-node-without-drbd
  command: [why, db/notes-6b7c8-x, --state, cluster.yaml]
  exit: [0]
  lacks: [n1 to n3]
  why: LINSTOR lists DRBD among the unsupported layers of n3, and the VolumeAttachment has that error.
- name: budget-waits-for-a-joining-standby
  folder: budget-waits-for-a-joining-standby
  command: [drain-check, n2, --state, cluster.yaml]
  exit: [0, 1]
  lacks: [enablePDB]
  why: The Job of pay-3 runs. The PDB allows the eviction once that instance is Ready.
- name: second-instance-cannot-join
  folder: second-instance-cannot-join
  command: [plan, db/pay, --state, cluster.yaml]
  exit: [1]
  contains: [pay-2]
  lacks: [raise spec.instances]
  why: The Cluster asks for two instances already. The second one's Job is Pending.
- name: monitors-on-host-paths-cannot-leave
  folder: monitors-on-host-paths-cannot-leave
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [1]
  lacks: [wait until each is back]
  why: Two of three monitors are tied to n1. After an eviction, neither comes back while n1 is cordoned.
