- name: etcd-after-scale-down
  command: [drain-check, s2/store-0, --state, etcd-after-scale-down.yaml]
  exit: [0]
  contains: [have left the database]
  why: The StatefulSet went from 5 to 3 replicas, and its two old claims are no members.
- name: etcd-after-scale-down-under-its-policy
  command: [drain-check, s2/store-0, --state, etcd-after-scale-down.yaml, --state, etcd-after-scale-down.policy.yaml]
  exit: [0]
  contains: [have left the database]
  why: The StatefulSet went from 5 to 3 replicas, and its two old claims are no members.
- name: zalando-after-scale-down
  command: [drain-check, z1/acid-minimal-cluster-1, --state, zalando-after-scale-down.yaml]
  exit: [0]
  contains: [have left the database]
  why: The cluster went from 4 to 2 instances, and a standby may go.
- name: zalando-after-scale-down-under-its-policy
  command: [drain-check, z1/acid-minimal-cluster-1, --state, zalando-after-scale-down.yaml, --state, zalando-after-scale-down.policy.yaml]
  exit: [0]
  contains: [have left the database]
  why: The cluster went from 4 to 2 instances, and a standby may go.
- name: strimzi-after-scale-down
  command: [drain-check, k1/my-cluster-broker-0, --state, strimzi-after-scale-down.yaml]
  exit: [0]
  contains: [have left the database]
  why: The node pool went from 5 to 3 brokers, and Strimzi keeps the claims.
- name: strimzi-after-scale-down-under-its-policy
  command: [drain-check, k1/my-cluster-broker-0, --state, strimzi-after-scale-down.yaml, --state, strimzi-after-scale-down.policy.yaml]
  exit: [0]
  contains: [have left the database]
  why: The node pool went from 5 to 3 brokers, and Strimzi keeps the claims.
- name: strimzi-after-pool-removed
  command: [drain-check, k1/my-cluster-fast-6, --state, strimzi-after-pool-removed.yaml]
  exit: [0]
  contains: [have left the database]
  why: The claims of the deleted node pool are no members.
- name: strimzi-after-pool-removed-under-its-policy
  command: [drain-check, k1/my-cluster-fast-6, --state, strimzi-after-pool-removed.yaml, --state, strimzi-after-pool-removed.policy.yaml]
  exit: [0]
  contains: [have left the database]
  why: The claims of the deleted node pool are no members.
- name: cnpg-hibernated
  command: [survive, cnpg-hibernated.yaml]
  exit: [0]
  contains: [it is stopped, cluster-example-3]
  lacks: [check the selector]
  why: The cluster hibernates, and its three claims keep the data.
- name: cnpg-hibernated-under-its-policy
  command: [survive, cnpg-hibernated.yaml, cnpg-hibernated.policy.yaml]
  exit: [0]
  contains: [it is stopped, cluster-example-3]
  lacks: [check the selector]
  why: The cluster hibernates, and its three claims keep the data.
- name: cnpg-replica-down
  command: [survive, cnpg-replica-down.yaml]
  exit: [0]
  contains: [1 not running (cluster-example-3), no further member may fail]
  why: One standby is fenced. Replication is asynchronous, so either of the other two goes on alone.
- name: cnpg-replica-down-may-go
  command: [drain-check, p7/cluster-example-3, --state, cnpg-replica-down.yaml]
  exit: [0]
  why: The fenced standby serves nothing, and keeps its disk.
- name: cnpg-two-in-one-zone
  command: [survive, cnpg-two-in-one-zone.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Two instances are in zone a. Replication is asynchronous, so the one in zone c goes on alone.
- name: zalando-primary
  command: [survive, zalando-primary.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Each of the three instances has a zone of its own.
- name: zalando-primary-has-the-operators-budget
  command: [drain-check, z2/acid-minimal-cluster-0, --state, zalando-primary.yaml]
  exit: [0]
  contains: [postgres-acid-minimal-cluster-pdb]
  lacks: [kubectl edit]
  why: The database can spare its primary. The operator's budget covers it until the switchover, and must not be edited.
- name: etcd-after-scale-down-under-a-policy-of-the-old-size
  command: [advise, --state, etcd-after-scale-down.yaml, --state, etcd-after-scale-down.own-policy.yaml]
  exit: [0, 1]
  contains: [a scale-down removed store-3, data-store-3]
  why: A person's policy counts the claims as members, and nothing will start these.
