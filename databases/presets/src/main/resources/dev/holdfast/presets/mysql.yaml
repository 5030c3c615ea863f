name: mysql
database: MySQL (Percona XtraDB Cluster)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster}
  matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [pxc, haproxy, proxysql]}]
# A joining member gets a full copy from a donor (Percona XtraDB Cluster docs: State Snapshot Transfer).
unfilled: 'false'
dataDirectories: [/var/lib/mysql]
# HAProxy sends all writes to the first pod while it runs (operator 1.20.0, build/haproxy_add_pxc_nodes.sh).
writes: {likelyPrimary: pod matches '-pxc-0$', ignoredRoles: [haproxy, proxysql]}
roles:
- assumed: All members hold all data, and a majority must be up.
  role:
    name: pxc
    selector: {matchLabels: {app.kubernetes.io/component: pxc}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: Clients connect through HAProxy. It keeps no data, and one pod is enough.
  role:
    name: haproxy
    selector: {matchLabels: {app.kubernetes.io/component: haproxy}}
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    volume: {copies: 0}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: Clients connect through ProxySQL, and one pod is enough.
  role:
    name: proxysql
    selector: {matchLabels: {app.kubernetes.io/component: proxysql}}
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
report:
  reporter: mysql
  members: component is 'pxc'
  values:
  - {name: component, from: [{label: app.kubernetes.io/component}]}
  user: [{text: monitor}]
  password: [{secret: internal-<app.kubernetes.io/instance>, key: monitor}]
