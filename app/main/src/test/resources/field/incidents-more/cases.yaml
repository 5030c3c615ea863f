- name: loki-on-emptydir
  command: [drain-check, a1, --state, nodes.yaml, --state, loki-on-emptydir.yaml]
  exit: [1]
  contains: ["HF4009", "loki-0"]
  why: The only pod keeps the logs in an emptyDir volume, and a drain deletes it.
- name: redis-both-on-one-node
  command: [drain-check, a1, --state, nodes.yaml, --state, redis-both-on-one-node.yaml]
  exit: [1]
  contains: ["db/redis-0, db/redis-1"]
  why: However it replicates, all its data is in the memory of a1.
- name: nats-without-settings
  command: [drain-check, a1, --state, nodes.yaml, --state, nats-without-settings.yaml]
  exit: [2]
  contains: ["nats-0"]
  why: Without JetStream it has nothing to lose, and the dump does not tell.
- name: rabbitmq-by-its-image
  command: [drain-check, a1, --state, nodes.yaml, --state, rabbitmq-by-its-image.yaml]
  exit: [2]
  contains: ["classic queue"]
  why: A majority stays, but a classic queue may have its only copy on a1.
- name: zookeeper-by-its-image
  command: [drain-check, a1, --state, nodes.yaml, --state, zookeeper-by-its-image.yaml]
  exit: [1]
  contains: ["zookeeper-image-zk (servers) would lose Reads and Writes"]
  lacks: ["zk-test (servers) would"]
  why: Two of three servers run on a1. The other ensemble has one there.
- name: etcd-by-its-image
  command: [drain-check, a1, --state, nodes.yaml, --state, etcd-by-its-image.yaml]
  exit: [0]
  contains: ["treated as etcd"]
  why: Two of three members stay.
- name: elasticsearch-health-unknown
  command: [drain-check, a1, --state, nodes.yaml, --state, elasticsearch-health-unknown.yaml]
  exit: [2]
  contains: ["does not know its health"]
  why: ECK cannot reach the cluster, so it may be red.
- name: patroni-standby-lags
  command: [drain-check, a1, --state, nodes.yaml, --state, patroni-standby-lags.yaml]
  exit: [2]
  contains: ["858 MiB behind"]
  why: Patroni promotes no standby that lags by more than maximum_lag_on_failover. The report may only be late.
- name: patroni-standby-lags-a-little
  command: [drain-check, a1, --state, nodes.yaml, --state, patroni-standby-lags-a-little.yaml]
  exit: [0]
  contains: ["shop-0"]
  why: The members report at different times, so a few MiB say nothing.
- name: strimzi-before-node-pools
  command: [drain-check, a1, --state, nodes.yaml, --state, strimzi-before-node-pools.yaml]
  exit: [1]
  contains: ["(brokers) would lose"]
  why: The brokers have no label for their role. Two of the three run on a1.
- name: application-on-hostpath
  command: [drain-check, a1, --state, nodes.yaml, --state, application-on-hostpath.yaml]
  exit: [1]
  contains: ["to a volume that another node can attach"]
  lacks: ["is deleted with its pod"]
  why: The data stays on a1, and the pod would start elsewhere without it.
- name: ceph-unreachable
  command: [drain-check, a1, --state, nodes.yaml, --state, ceph.yaml, --state, ceph-unreachable.yaml]
  exit: [2]
  contains: [Rook cannot read the status]
  why: All pods are Ready, but Ceph does not answer. Nothing tells how many copies there are.
- name: ceph-without-replicas
  command: [drain-check, a1, --state, nodes.yaml, --state, ceph.yaml, --state, ceph-without-replicas.yaml]
  exit: [2]
  contains: [only one copy]
  why: Ceph has a pool with one copy, and the dump does not show on which OSDs.
- name: ceph-pool-of-one
  command: [drain-check, a1, --state, nodes.yaml, --state, ceph.yaml, --state, ceph-without-replicas.yaml, --state, ceph-pool-of-one.yaml]
  exit: [1]
  contains: [rook-ceph/scratch]
  lacks: [no CephBlockPool shows which]
  why: The pool explains the warning, and a part of its only copy is on a1.
- name: longhorn-failover-is-manual
  folder: ../incidents/no-zones-single-instance
  command: [plan, --lose, node=n1, --state, cluster.yaml]
  exit: [0]
  contains: [does not come by itself, node-down-pod-deletion-policy]
  why: The other nodes have copies, but by default Longhorn leaves the pod on the dead node.
