# Plans, and advice for pods without a node. The right answers are model-labelled. All names are made up.
- name: backup-pod-on-another-node
  folder: backup-pod-on-another-node
  command: [why, db/backup-x1, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [n2]
  lacks: [stop forge-pg-0]
  why: The backup must run on n2, beside the database. Nobody should stop the database for it.
- name: plan-one-pod-on-longhorn
  folder: plan-one-pod-on-longhorn
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: The class makes three copies on three nodes, so the pod starts elsewhere. survive says so once it runs.
- name: plan-postgres-on-ceph
  folder: plan-postgres-on-ceph
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: Required anti-affinity, no zones, and a pool with three copies on four hosts. A Ceph volume attaches anywhere, so its binding mode decides nothing.
- name: plan-says-yes-beside-a-prometheus-that-cannot-fit
  folder: plan-says-yes-beside-a-prometheus-that-cannot-fit
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The Prometheus makes two pods of 64Gi, and the nodes have 32Gi. It is not of no concern.
- name: in-tree-ebs-without-the-csi-driver
  folder: in-tree-ebs-without-the-csi-driver
  command: [why, db/events-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [ebs.csi.aws.com]
  lacks: ['may run on: a1']
  why: Kubernetes hands an in-tree EBS volume to the CSI driver, and the CSINodes show that no node has it.
- name: longhorn-has-no-disk-for-the-volume
  folder: longhorn-has-no-disk-for-the-volume
  command: [why, db/metrics-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['may run on: n1']
  why: No disk has room for a replica, as the Volume's condition Scheduled says. The pod starts on no node.
- name: rack-zone-against-volume-zone
  folder: rack-zone-against-volume-zone
  command: [why, db/cache-2-0, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: [add a node]
  why: The pod wants zone b and its volume is in c. No node can match both.
- name: min-domains-above-the-allowed-zones
  folder: min-domains-above-the-allowed-zones
  command: [why, db/compute-1, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [minDomains]
  why: minDomains is 3, and the affinity allows one zone. That is the cause.
- name: three-instances-on-one-node
  folder: three-instances-on-one-node
  command: [advise, --state, cluster.yaml]
  exit: [0, 1, 2]
  contains: [move orders-]
  why: For the loss of a node it is enough that a standby runs on n2 or n3. Its disk follows.
- name: why-refuses-a-node-that-nothing-refuses
  folder: three-instances-on-one-node
  command: [why, db/orders-2, --state, cluster.yaml]
  exit: [0, 1, 2]
  lacks: ['may run on: n2, n3 None']
  why: Nothing is enforced, so kube-scheduler may put the pod on n1 again. That is the problem of the user.
- name: portworx-by-name
  command: [why, wiki-5d8f7-a, -n, shop, --state, portworx-by-name.json]
  exit: [0]
  contains: ['may run on: n2, n3']
  why: After Stork's migration or restore, the volume handle is the volume's name.
- name: one-free-volume-for-two
  command: [plan, -f, two-apps.json, --state, one-free-volume.json]
  exit: [1]
  why: One PersistentVolume binds one claim.
- name: thick-pool-for-two-pods
  command: [plan, -f, two-apps-on-lvm.json, --state, thick-pool.json]
  exit: [1, 2]
  why: Two thick volumes of 100Gi do not fit into 150Gi.
- name: thin-pool
  command: [plan, -f, one-set-of-four.json, --state, thin-pool.json]
  exit: [0, 2]
  why: kube-scheduler compares each claim alone, and an empty thin volume takes no free space.
- name: limit-range
  command: [plan, -f, web-five.json, --state, limit-range.json]
  exit: [1, 2]
  why: The LimitRange gives each new pod 3Gi, as the running ones show. Each node has 1Gi left.
- name: injected-sidecar
  command: [plan, -f, web-five-1gi.json, --state, sidecar.json]
  exit: [1, 2]
  why: Each new pod gets the sidecar of the running ones, so a node takes one pod.
- name: native-sidecar-unchanged
  command: [plan, -f, wiki-unchanged.json, --state, native-sidecar.json]
  exit: [2]
  lacks: [removed from]
  why: The pod may have this template, sidecar included. The state lacks the Deployment, which would show that.
- name: project-node-selector
  command: [plan, -f, web-apart.json, --state, project-selector.json]
  exit: [1, 2]
  why: OpenShift keeps the namespace's pods on n1, and three must be apart.
- name: gpu-toleration
  command: [plan, -f, infer-two.json, --state, gpu-taint.json]
  exit: [0, 2]
  why: Admission adds the toleration, as the running pod shows.
- name: gp2-without-driver
  command: [plan, -f, new-app.json, --state, gp2-without-driver.json]
  exit: [1, 2]
  why: kubernetes.io/aws-ebs needs ebs.csi.aws.com, which no node has.
- name: two-default-classes
  command: [plan, -f, new-app.json, --state, two-default-classes.json]
  exit: [0]
  why: The API server takes the newer of two default classes.
- name: resize-infeasible
  command: [plan, -f, web-one.json, --state, resize-infeasible.json]
  exit: [0]
  why: After an infeasible resize kube-scheduler counts the 2Gi of the status.
- name: iscsi-server-outside-the-cluster
  folder: iscsi-server-outside-the-cluster
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  lacks: [without node n1, WaitForFirstConsumer]
  why: The driver is unknown, runs on all nodes, has no topology keys, and its class does not wait for the pod. Nothing says that the data lies on n1.
- name: single-copies-on-storage-nodes
  folder: single-copies-on-storage-nodes
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  why: The three copies may go to three storage nodes or to fewer. That is unknown, not no.
- name: store-without-replicas
  command: [plan, -f, store-without-replicas.json, --state, store-of-three.json]
  exit: [0, 2]
  lacks: [removed from]
  why: A manifest that leaves the count to an autoscaler keeps the three that run.
- name: store-two-at-once
  command: [plan, -f, store-two-at-once.json, --state, store-of-three.json]
  exit: [1, 2]
  why: On 1.37 the update stops two of three members at once, and no guard refuses that.
- name: mayastor-pool-cordoned
  command: [plan, -f, one-pod-node.json, --state, mayastor-pool-cordoned.json]
  exit: [1, 2]
  why: The only pool of n3 takes no replica, so two nodes are left for three.
- name: v2-disabled
  command: [why, wiki-5d8f7-a, -n, shop, --state, v2-disabled.json]
  exit: [0]
  lacks: ['may run on: n1, n3']
  why: The label of n3 switches the v2 engine off, so the volume cannot attach there.
- name: frontend-iscsi
  command: [plan, -f, one-pod-node.json, --state, frontend-iscsi.json]
  exit: [1, 2]
  why: Longhorn's CSI driver attaches no volume with this frontend.
- name: pod-resize-infeasible
  command: [plan, -f, web-one.json, --state, pod-resize-infeasible.json]
  exit: [0]
  why: After an infeasible resize of the whole pod, kube-scheduler counts the 2Gi of its status.
- name: gang-of-four
  command: [plan, -f, gang-of-four.json, --state, three-nodes.json]
  exit: [1, 2]
  why: The group starts only with four pods, and has two.
- name: toleration-above-900
  command: [plan, -f, web-above-900.json, --state, sla-taint.json]
  exit: [0, 2]
  why: The taint has 950, which is greater than 900.
- name: undeclared-feature
  command: [plan, -f, web-restart-all.json, --state, old-kubelets.json]
  exit: [1, 2]
  why: No node declares the feature that RestartAllContainers needs.
- name: control-store-one-by-one
  command: [plan, -f, store-one-by-one.json, --state, store-of-three.json]
  exit: [0]
  why: The update of store-two-at-once with the default strategy.
- name: deployment-with-one-copy
  folder: deployment-with-one-copy
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: ['Does the data survive? No', 'No: the data of db/wiki does not survive', 'To do: set storageClassName of PVC db/wiki']
  why: The verdict is the worse of those about pods and data.
- name: helm-release-beside-its-rendering
  folder: helm-release-beside-its-rendering
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  lacks: [render it]
  contains: [and the data survives the loss of any 1 node]
  why: The file has the HelmRelease and what its chart renders, as the manual says. The Deployment has its name in app.kubernetes.io/instance.
- name: restore-job-beside-an-app
  folder: restore-job-beside-an-app
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: A ReplicationDestination fills the claim once. Like a ReplicationSource, it does not decide whether the data survives.
- name: probably-names-only-a-policy
  folder: probably-names-only-a-policy
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  contains: [podAntiAffinityType]
  why: 'With podAntiAffinityType: required in this Cluster the answer is yes, and nothing needs to be installed.'
- name: label-twice
  command: [plan, -f, label-twice.yaml, --state, three-nodes.json]
  exit: [0]
  why: Helm and kubectl take the last of two equal keys.
- name: class-is-tilde
  command: [plan, -f, class-is-tilde.yaml, --state, two-default-classes.json]
  exit: [0]
  why: A tilde is null, so the claim gets the default class.
- name: host-network-yes
  command: [plan, -f, host-network-yes.yaml, --state, three-nodes.json]
  exit: [0]
  why: kubectl reads yes as true.
- name: flow-style-first
  command: [plan, -f, flow-style-first.yaml, --state, three-nodes.json]
  exit: [0]
  why: kubectl reads a file that begins with a brace as YAML if it is no JSON.
- name: deployment-with-an-old-api-version
  command: [plan, -f, old-api-version.yaml, --state, three-nodes.json]
  exit: [65]
  why: Kubernetes 1.16 stopped serving extensions/v1beta1 for Deployments.
- name: nfs-without-a-claim
  command: [plan, -f, nfs-without-a-claim.yaml, --state, three-nodes.json]
  exit: [2]
  contains: ['mounts from an NFS server without a PVC: media']
  why: Nothing says where that server is, so the answer must say that it leaves it out.
- name: chart-without-labels
  command: [plan, -f, chart-without-labels.yaml, --state, three-nodes.json]
  exit: [0]
  lacks: [render it]
  why: The Deployment has the name of the release, so it is the chart's.
- name: volume-for-restored-data
  command: [plan, -f, volume-for-restored-data.yaml, --state, three-nodes.json, --state, restored-in-longhorn.yaml]
  exit: [0]
  contains: ['Does the data survive? Yes']
  why: The PersistentVolume of the manifest names a volume of Longhorn that has two replicas.
- name: hibernating-cluster
  command: [plan, -f, hibernating-cluster.yaml, --state, three-nodes.json]
  exit: [0, 1, 2]
  contains: [as it would be when it wakes]
  lacks: [stops all instances]
  why: No instance runs, so the annotation stops none.
