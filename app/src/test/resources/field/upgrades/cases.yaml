- name: talos-two-control-planes-in-a-wave
  command: [waves, cp1, cp2, cp3, --state, talos-two-control-planes-in-a-wave.yaml]
  exit: [0]
  contains: [in 3 waves]
  why: Each control plane node of Talos runs an etcd member that has no pod, so two of the three in one wave take the quorum away.
- name: talos-one-control-plane-down
  command: [drain-check, cp2, --state, talos-one-control-plane-down.yaml]
  exit: [1, 2]
  contains: [etcd]
  why: cp1 is down, so the restart of cp2 leaves one of three etcd members.
- name: kops-all-control-planes-in-a-wave
  command: [waves, cp-a, cp-b, cp-c, --state, kops-all-control-planes-in-a-wave.yaml]
  exit: [0]
  contains: [in 3 waves]
  why: The static pods etcd-manager-main are the three members of etcd, so their nodes must go one by one.
- name: openshift-etcd-two-in-one-zone
  command: [survive, openshift-etcd-two-in-one-zone.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Two of the three static etcd pods in openshift-etcd run in zone a, and the answer leaves etcd out.
- name: cloudnativepg-only-instance-was-evicted
  command: [plan, --lose, node=n1, --state, cloudnativepg-only-instance-was-evicted.yaml]
  exit: [1, 2]
  contains: [notes]
  why: The Cluster notes wants one instance, whose pod has ended and whose only volume is on n1, so not every database works.
- name: longhorn-healthy-advice-edits-its-budget
  command: [drain-check, n2, --state, longhorn-healthy-advice-edits-its-budget.yaml]
  exit: [0]
  lacks: [add a replica, kubectl edit pdb]
  why: Two other copies are current, so Longhorn lifts its budget after the cordon; there is nothing to do, and no replica to add.
