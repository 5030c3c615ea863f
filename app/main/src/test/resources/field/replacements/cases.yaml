# Disks of members that --replace or move would destroy. All objects are made up. The right answers are model-labelled.
- name: retained-disk-with-a-new-claim
  command: [drain-check, n1, --replace, --state, retained-disk-with-a-new-claim.state.json]
  exit: [1, 2]
  why: A new claim has bound a retained disk of six months, and the pod of the only PostgreSQL is not Ready yet.
- name: three-retained-disks-with-new-claims
  command: [drain-check, n1, n2, n3, --replace, --state, three-retained-disks-with-new-claims.state.json]
  exit: [1, 2]
  why: The database was installed again on its retained disks, and has not started. These nodes have all its data.
- name: dead-member-got-a-new-pod
  command: [drain-check, n1, --replace, --state, dead-member-got-a-new-pod.state.json]
  exit: [1, 2]
  why: n1 is fenced, so db-0 has a new pod. The other members have not started, and their volumes may be left from before a scale-down.
- name: control-dead-member-keeps-its-pod
  command: [drain-check, n1, --replace, --state, control-dead-member-keeps-its-pod.state.json]
  exit: [1, 2]
  why: The same disks before n1 is fenced.
- name: other-members-on-deleted-nodes
  command: [drain-check, n1, --replace, --state, other-members-on-deleted-nodes.state.json]
  exit: [1, 2]
  why: Karpenter is deleting the nodes with the local disks of both other members.
- name: move-beside-deleted-claims
  command: [move, shop/db-0, --dry-run, --state, move-beside-deleted-claims.state.json]
  exit: [1, 2]
  why: The claims of both other members are being deleted, and their volumes have the policy Delete.
- name: other-members-have-new-volumes
  command: [drain-check, n1, --replace, --state, other-members-have-new-volumes.state.json]
  exit: [1, 2]
  why: Both other members got empty volumes in the last ten minutes, and Ready need not mean filled. move refuses to delete this disk.
- name: control-three-healthy-members
  command: [drain-check, n1, --replace, --state, control-three-healthy-members.state.json]
  exit: [0]
  why: Two Ready members have the data on old disks that stay.
- name: the-user-has-checked-the-new-volumes
  command: [drain-check, n1, --replace, --trust-new-volumes, --state, other-members-have-new-volumes.state.json]
  exit: [0]
  contains: ['shop/db-1, shop/db-2']
  why: The option covers the volumes that exist, and the answer names the members.
- name: waves-follow-the-option
  command: [waves, n1, --replace, --trust-new-volumes, --state, other-members-have-new-volumes.state.json]
  exit: [0]
  why: The same question about waves.
- name: the-option-needs-replace
  command: [drain-check, n1, --trust-new-volumes, --state, other-members-have-new-volumes.state.json]
  exit: [64]
  why: No disk is destroyed without --replace.
- name: other-volumes-are-being-deleted
  command: [drain-check, n1, --replace, --state, other-volumes-are-being-deleted.state.json]
  exit: [1]
  contains: [its volume is being deleted]
  why: The PersistentVolumes of both other members have a deletionTimestamp.
