- name: etcd3--spread without a
  command: [plan, --state, etcd3--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd3--spread without b
  command: [plan, --state, etcd3--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd3--spread without c
  command: [plan, --state, etcd3--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd3--two-in-a without a
  command: [plan, --state, etcd3--two-in-a.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: etcd3--one-down without a
  command: [plan, --state, etcd3--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: etcd3--one-down without b
  command: [plan, --state, etcd3--one-down.json, --lose, zone=b]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: etcd5--spread without a
  command: [plan, --state, etcd5--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd5--spread without b
  command: [plan, --state, etcd5--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd5--spread without c
  command: [plan, --state, etcd5--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd5--spread without a1
  command: [plan, --state, etcd5--spread.json, --lose, node=a1]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: etcd5--three-in-a without a
  command: [plan, --state, etcd5--three-in-a.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: etcd5--three-in-a without b
  command: [plan, --state, etcd5--three-in-a.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-pss--spread without a
  command: [plan, --state, mongo-pss--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-pss--spread without b
  command: [plan, --state, mongo-pss--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-pss--spread without c
  command: [plan, --state, mongo-pss--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-pss--one-down without a
  command: [plan, --state, mongo-pss--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: mongo-pss--one-down without b
  command: [plan, --state, mongo-pss--one-down.json, --lose, zone=b]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: mongo-psa--majority without a
  command: [plan, --state, mongo-psa--majority.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: mongo-psa--majority without b
  command: [plan, --state, mongo-psa--majority.json, --lose, zone=b]
  exit: [1]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: mongo-psa--majority without c
  command: [plan, --state, mongo-psa--majority.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-psa--w1 without a
  command: [plan, --state, mongo-psa--w1.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-psa--w1 without b
  command: [plan, --state, mongo-psa--w1.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-psa--w1 without c
  command: [plan, --state, mongo-psa--w1.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--spread without a
  command: [plan, --state, valkey-cluster--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--spread without b
  command: [plan, --state, valkey-cluster--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--spread without c
  command: [plan, --state, valkey-cluster--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--spread without a1
  command: [plan, --state, valkey-cluster--spread.json, --lose, node=a1]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--spread without b2
  command: [plan, --state, valkey-cluster--spread.json, --lose, node=b2]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-cluster--two-leaders-in-a without a
  command: [plan, --state, valkey-cluster--two-leaders-in-a.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: valkey-cluster--one-down without a
  command: [plan, --state, valkey-cluster--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: valkey-cluster--one-down without c
  command: [plan, --state, valkey-cluster--one-down.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-sentinel--spread without a
  command: [plan, --state, valkey-sentinel--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: valkey-sentinel--one-sentinel-down without a
  command: [plan, --state, valkey-sentinel--one-sentinel-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: kafka3--spread without a
  command: [plan, --state, kafka3--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka3--spread without b
  command: [plan, --state, kafka3--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka3--spread without c
  command: [plan, --state, kafka3--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka3--one-down without a
  command: [plan, --state, kafka3--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: kafka3--control-rf3 without b
  command: [plan, --state, kafka3--control-rf3.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka6-racks--spread without a
  command: [plan, --state, kafka6-racks--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka6-racks--spread without b
  command: [plan, --state, kafka6-racks--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka6-racks--spread without c
  command: [plan, --state, kafka6-racks--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: kafka6-racks--control without a
  command: [plan, --state, kafka6-racks--control.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: cassandra6--spread without a
  command: [plan, --state, cassandra6--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: cassandra6--spread without c2
  command: [plan, --state, cassandra6--spread.json, --lose, node=c2]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: cassandra6--one-down without c1
  command: [plan, --state, cassandra6--one-down.json, --lose, node=c1]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: cassandra6--one-down without a1
  command: [plan, --state, cassandra6--one-down.json, --lose, node=a1]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: cassandra6--one-down without a
  command: [plan, --state, cassandra6--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: patroni-async--one-down without a
  command: [plan, --state, patroni-async--one-down.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: patroni-sync--spread without a
  command: [plan, --state, patroni-sync--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: patroni-sync--primary+sync-in-a without a
  command: [plan, --state, patroni-sync--primary+sync-in-a.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads stopped, writes stopped.'
- name: patroni-strict--spread without b
  command: [plan, --state, patroni-strict--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio4x1--spread without a
  command: [plan, --state, minio4x1--spread.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: minio4x1--spread without b
  command: [plan, --state, minio4x1--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio4x1--one-down without b
  command: [plan, --state, minio4x1--one-down.json, --lose, zone=b]
  exit: [1]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: minio6x1--spread without a
  command: [plan, --state, minio6x1--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio6x1--spread without b
  command: [plan, --state, minio6x1--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio6x1--spread without c
  command: [plan, --state, minio6x1--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio6x1--one-down without a
  command: [plan, --state, minio6x1--one-down.json, --lose, zone=a]
  exit: [1]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: minio6x1--one-down without a1
  command: [plan, --state, minio6x1--one-down.json, --lose, node=a1]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: minio6x1--dead-drive without a
  command: [plan, --state, minio6x1--dead-drive.json, --lose, zone=a]
  exit: [1, 2]
  why: 'Seen on real servers: reads went on, writes stopped.'
- name: patroni-async--spread without b
  command: [plan, --state, patroni-async--spread.json, --lose, zone=b]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: patroni-async--spread without c
  command: [plan, --state, patroni-async--spread.json, --lose, zone=c]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: patroni-async--spread without a
  command: [plan, --state, patroni-async--spread.json, --lose, zone=a]
  exit: [0]
  why: 'Seen on real servers: reads went on, writes went on.'
- name: mongo-pss--initial-sync without a
  command: [plan, --state, mongo-pss--initial-sync.json, --lose, zone=a]
  exit: [1]
  why: 'Model-labelled: a member in its initial sync acknowledges no write.'
- name: mongo-pss--priority-0 without a
  command: [plan, --state, mongo-pss--priority-0.json, --lose, zone=a]
  exit: [1]
  why: 'Model-labelled: no member that is left can be elected.'
- name: patroni-async--behind without a
  command: [plan, --state, patroni-async--behind.json, --lose, zone=a]
  exit: [1, 2]
  why: 'Model-labelled: both standbys are 53 MB behind, and the limit for a failover is 32 MiB.'
- name: valkey-replication--no-sentinel without a
  command: [plan, --state, valkey-replication--no-sentinel.json, --lose, zone=a]
  exit: [2]
  why: 'Model-labelled: nothing shows that a replica takes over.'
