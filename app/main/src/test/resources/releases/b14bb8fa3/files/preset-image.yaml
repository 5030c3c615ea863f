name: etcd-image
basedOn: etcd
database: etcd, as its image tells
each: []
selector: {}
# A smaller StatefulSet may be only a part of a cluster.
match: {image: etcd, owner: StatefulSet, when: setReplicas above 2, apart: set}
values:
- {name: set, from: [{value: pod, take: All, find: '^(.+)-\d+$'}]}
