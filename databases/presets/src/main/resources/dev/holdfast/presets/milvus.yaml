name: milvus
database: Milvus
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: milvus}
match: {image: milvus}
values:
- name: component
  from: [{label: component, take: All}, {label: app.kubernetes.io/component, take: All}]
- name: queue
  from: [{file: '(default|milvus)\.yaml', find: '(?m)^messageQueue: *"?(\w+)'}]
# The charts of its MinIO and its Pulsar name the release in another label.
- name: siblings
  from: [{label: statefulset.kubernetes.io/pod-name, of: {release: <app.kubernetes.io/instance>}, take: All}]
# A standalone server has its own embedded queue; other pods keep no state (Milvus, docs: Architecture, and the page on RocksMQ).
unfilled: component is 'standalone'
roles:
- assumed: Its volume holds messages that are not yet in the object store.
  members: component is 'standalone' and volumes above 0
  role:
    name: standalone
    replication: {factor: 1}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: Its pods keep no data of their own, and start again on any node.
  members: not (component is 'standalone' and volumes above 0)
  role:
    name: services
    replication: {by: Pattern, pattern: '(.*)', factor: 1}
    volume: {copies: 0}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
needs:
- {what: etcd, like: etcd, same: &release [app.kubernetes.io/instance]}
- {what: an object store, like: minio, at: siblings, same: *release}
- {what: Kafka, like: kafka, same: *release, when: queue is 'kafka'}
- {what: Pulsar, like: pulsar, at: siblings, when: queue is 'pulsar' or siblings matches 'pulsar'}
