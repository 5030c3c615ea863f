- name: second-new-pod-of-a-rolling-update
  folder: second-new-pod-of-a-rolling-update
  command: [why, db/names-1-new-x, --state, cluster.yaml]
  exit: [0]
  lacks: ['may run on: a1', 'Preferred: a']
  why: Both old pods in site b will go, and the first new pod is in site a. Only site b keeps the goal.
- name: plan-of-a-rolling-update-with-a-hard-spread
  folder: plan-of-a-rolling-update-with-a-hard-spread
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The old pods stay in site b until the new ones are Ready, so the constraint can send both new pods to site a. The policy only warns.
- name: monitor-on-a-host-path-is-told-to-move
  folder: monitor-on-a-host-path-is-told-to-move
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [r1]
  lacks: [from the nodeSelector]
  why: The store of the monitor stays on its node, and Rook writes the selector again. A new monitor must replace it.
- name: pending-pod-with-a-new-zonal-disk
  folder: pending-pod-with-a-new-zonal-disk
  command: [plan, --state, cluster.yaml]
  exit: [0, 2]
  lacks: [without node]
  why: The disk will be zonal, and each zone has two nodes. With the claim bound, the answer is yes.
- name: scale-down-strands-the-next-restart
  folder: scale-down-strands-the-next-restart
  command: [plan, sts/shelf, -n, db, --replicas, '6', --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [topologySpreadConstraints]
  why: Zone c is empty afterwards, so the hard constraint keeps a restarted pod Pending. A warning is enough.
- name: pending-member-with-a-disk-in-a-taken-zone
  folder: pending-member-with-a-disk-in-a-taken-zone
  command: [survive, --state, cluster.yaml]
  exit: [0]
  contains: [c1]
  lacks: [logs-es-all-4]
  why: Three members are enough if logs-es-all-1 gets a new disk in zone c.
- name: kafka-with-four-copies-gets-a-warning
  folder: kafka-with-four-copies-gets-a-warning
  command: [init, -A, --state, cluster.yaml]
  exit: [0]
  lacks: [HF7001]
  why: Kafka reads from the leader. Four copies with min.insync.replicas 2 give no stale reads.
