# Changes of what runs, drains that budgets hold up, and new volumes. A name that begins with control guards against needless refusals.
- name: new-image-while-a-member-is-down
  folder: new-image-while-a-member-is-down
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  why: keys-0 is not Ready. With podManagementPolicy Parallel, the controller of Kubernetes 1.33 first deletes keys-2, and the quorum is lost.
- name: budget-keeps-the-quorum
  folder: budget-keeps-the-quorum
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [1]
  lacks: [kubectl edit pdb]
  why: Two of three members are tied to n1. A looser PDB lets the drain stop the database.
- name: budget-waits-for-a-pending-standby
  folder: budget-waits-for-a-pending-standby
  command: [drain-check, b1, --state, cluster.yaml]
  exit: [0]
  lacks: [enablePDB]
  why: A Pending instance has no role label yet. The PDB allows the eviction again once pay-3 runs.
- name: strict-local-is-not-named
  folder: strict-local-is-not-named
  command: [drain-check, n1, --state, cluster.yaml]
  exit: [1]
  contains: [strict-local]
  why: The setting ties the pod to its node. With best-effort, Longhorn can move the same volume.
- name: new-regional-disk
  folder: new-regional-disk
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: The disk has a copy in two zones. Once the volume exists, the answer is yes.
- name: new-disk-of-a-cloud-without-zones
  folder: new-disk-of-a-cloud-without-zones
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: The disk attaches to every node of the region, like the volume that the class already has.
- name: one-instance-is-told-that-more-do-not-help
  folder: one-instance-is-told-that-more-do-not-help
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: [spec.instances]
  lacks: [do not help]
  why: CloudNativePG promotes a standby. Two instances that are kept apart get a yes.
- name: longhorn-volume-in-the-manifest
  folder: longhorn-volume-in-the-manifest
  command: [plan, -f, new.yaml, --state, cluster.yaml, -o, json]
  exit: [0]
  contains: ['"data" : "yes"']
  why: The Volume asks for two replicas, and three nodes have disks.
- name: kafka-pools-kept-apart-by-zone
  folder: kafka-pools-kept-apart-by-zone
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: Each pool has one pod in each zone, whichever nodes kube-scheduler chooses.
- name: prometheus-gets-storage-of-a-missing-class
  command: [plan, -f, prometheus-gets-storage-of-a-missing-class.json, --state, prometheus-gets-storage-of-a-missing-class.state.json]
  exit: [1]
  why: The operator deletes the StatefulSet and makes a new one. No StorageClass gp2 exists, so both new pods stay Pending.
- name: unchanged-prometheus-on-one-node
  command: [plan, -f, unchanged-prometheus-on-one-node.json, --state, unchanged-prometheus-on-one-node.state.json]
  exit: [1]
  why: The resource is unchanged, so both replicas stay on a1. The config reloader has no requests, as under kube-prometheus-stack.
- name: control-unchanged-prometheus-with-reloader-requests
  command: [plan, -f, control-unchanged-prometheus-with-reloader-requests.json, --state, control-unchanged-prometheus-with-reloader-requests.state.json]
  exit: [1]
  why: The same cluster, with the requests of the operator's own defaults.
- name: zalando-fourth-instance-on-three-nodes
  command: [plan, -f, zalando-fourth-instance-on-three-nodes.json, --state, zalando-fourth-instance-on-three-nodes.state.json]
  exit: [1]
  why: The running pods show that the operator adds a required anti-affinity. The fourth instance gets no node.
- name: new-variable-hangs-the-rolling-update
  command: [plan, -f, new-variable-hangs-the-rolling-update.json, --state, new-variable-hangs-the-rolling-update.state.json]
  exit: [1]
  contains: [maxUnavailable]
  why: Each change of the template replaces the pods, and the new pod has no node.
- name: paused-deployment-stays-in-two-zones
  command: [plan, -f, paused-deployment-stays-in-two-zones.json, --state, paused-deployment-stays-in-two-zones.state.json]
  exit: [1]
  why: A paused Deployment replaces no pod, so two of three members stay in zone a.
- name: deployment-on-a-local-disk
  command: [plan, -f, deployment-on-a-local-disk.json, --state, deployment-on-a-local-disk.state.json]
  exit: [1]
  why: The data does not survive, whichever controller makes the pod.
- name: helm-release-beside-a-deployment
  command: [plan, -f, helm-release-beside-a-deployment.json, --state, helm-release-beside-a-deployment.state.json]
  exit: [2]
  why: The database of the change was not rendered, so it was not checked.
- name: budget-never-allows-the-eviction
  command: [drain-check, n1, --state, budget-never-allows-the-eviction.state.json]
  exit: [1]
  why: Kubernetes never evicts store-0, so kubectl drain hangs.
- name: control-deployment-with-three-replicas
  command: [plan, -f, control-deployment-with-three-replicas.json, --state, control-deployment-with-three-replicas.state.json]
  exit: [0]
  why: The volume gets a replica in each zone.
- name: control-namespace-is-new
  command: [plan, -f, control-namespace-is-new.json, -n, knowledge, --state, control-namespace-is-new.state.json]
  exit: [0]
  why: Helm can create the namespace, and its name resembles no other.
- name: two-volumes-and-room-for-one
  command: [drain, n1, --dry-run, --state, two-volumes-and-room-for-one.state.json]
  exit: [1, 2]
  why: The member has two volumes of 100 GiB, and the only free node has 150 GiB. One copy cannot follow, so the drain would wait until its timeout.
- name: control-two-volumes-and-room-for-both
  command: [drain, n1, --dry-run, --state, control-two-volumes-and-room-for-both.state.json]
  exit: [0]
  why: The free node has 250 GiB.
- name: two-volumes-prefer-room-for-both
  command: [why, db/pg-0, --state, two-volumes-prefer-room-for-both.state.json]
  exit: [0]
  contains: ["n5"]
  lacks: ["they have the same score", "Preferred: n4"]
  why: Only n5 can take both copies. On n4 one volume would stay on the cordoned node.
- name: second-new-pod-of-an-argo-rollout
  command: [why, db/kv-h9-y, --state, second-new-pod-of-an-argo-rollout.state.json]
  exit: [0]
  lacks: ["may run on: a1", "Preferred: a"]
  why: The old pods in the zones b and c will go, and the first new pod is in zone a.
- name: prepare-job-chooses-the-disk-of-an-osd
  command: [why, db/rook-ceph-osd-prepare-set1-data-2-x, --state, prepare-job-chooses-the-disk-of-an-osd.state.json]
  exit: [0]
  lacks: ["may run on: a1", "Preferred: a"]
  why: This Job mounts the PVC of the third OSD first. Only zone c keeps the goal.
