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
