- name: search-cluster-beside-an-app
  folder: search-cluster-beside-an-app
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  why: The operator makes three pods with claims, and no node has the label that they select. A yes is wrong.
- name: zalando-resource-alone
  folder: zalando-resource-alone
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1, 2]
  contains: [shop-orders]
  why: The input is valid and makes a pod. It needs an answer that names the database, as the API gives.
- name: zalando-one-instance-on-a-local-volume
  folder: zalando-one-instance-on-a-local-volume
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  why: The only instance has a volume on one node.
- name: prometheus-with-one-zonal-disk
  folder: prometheus-with-one-zonal-disk
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  why: The only replica has a disk in one zone.
- name: claim-selects-the-volume-beside-it
  folder: claim-selects-the-volume-beside-it
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 2]
  contains: ['Do all pods get a node? Yes']
  lacks: [default StorageClass]
  why: One volume matches the selector, and every node can mount it. The claim wants no class, and the cluster has exactly one default.
- name: suspended-cronjob-names-no-claim
  folder: suspended-cronjob-names-no-claim
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0]
  why: A suspended CronJob makes no pod.
- name: disks-made-first-in-any-zone
  folder: disks-made-first-in-any-zone
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  contains: ['Do all pods get a node? Yes']
  why: Each zone has two empty nodes, and no rule keeps the pods apart. So they get a node wherever the disks are made. Only the loss of a zone is open.
- name: single-pod-on-a-zonal-disk-gets-no-advice
  folder: single-pod-on-a-zonal-disk-gets-no-advice
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: [To do]
  why: The no is right. The same pod in a Deployment gets advice.
- name: advice-names-a-policy-that-is-not-there
  folder: advice-names-a-policy-that-is-not-there
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  lacks: [in the policy]
  why: Neither the manifest nor the cluster has a policy to change.
- name: app-and-database-share-a-name
  folder: app-and-database-share-a-name
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [1]
  contains: [the data of shop/wiki does not survive]
  lacks: [Probably]
  why: Each instance has a node of its own, whatever the names are. Only the Deployment's volume is at risk.
- name: nfs-volume-is-put-on-the-pods-node
  folder: nfs-volume-is-put-on-the-pods-node
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [0, 2]
  lacks: [without node n1, default StorageClass]
  why: The only volume that the claim can get is on a file server. The loss of a node does not lose it.
