name: etcd-static
basedOn: etcd-kubernetes
database: etcd of Kubernetes (OpenShift, kOps)
each: [k8s-app]
selector:
  matchExpressions: [{key: k8s-app, operator: In, values: [etcd, etcd-manager-main, etcd-manager-events, etcd-manager-cilium]}]
match: {owner: Node}
