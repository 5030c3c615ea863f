name: solr-bitnami
basedOn: solr
database: Solr (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: solr, app.kubernetes.io/component: solr}
needs:
- {what: ZooKeeper, like: zookeeper, at: zookeeper, when: zookeeper is known}
