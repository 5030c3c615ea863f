name: zookeeper-image
basedOn: zookeeper
database: ZooKeeper, as its image tells
each: []
selector: {}
# A smaller StatefulSet may be only a part of a cluster.
match: {image: zookeeper|cp-zookeeper, owner: StatefulSet, when: setReplicas above 2, apart: set}
values:
- {name: set, from: [{value: pod, take: All, find: '^(.+)-\d+$'}]}
