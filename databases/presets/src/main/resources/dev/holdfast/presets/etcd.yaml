name: etcd
database: etcd
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: etcd}
# An empty member is added anew (Bitnami, libetcd.sh), or else it fails to start (etcd, server/etcdserver/bootstrap.go).
unfilled: 'false'
afterEmptying: >-
  etcd does not start a known member on an empty disk. Unless the start script does this, as Bitnami's does: remove the member with etcdctl member remove,
  add it again with etcdctl member add, and let it start with --initial-cluster-state=existing.
dataDirectories: [/bitnami/etcd/data, /var/lib/etcd, /var/run/etcd, /etcd-data]
roles:
- assumed: A majority elects the leader, and all members vote.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
report:
  reporter: etcd
  values:
  - name: urls
    from: [{env: ETCD_LISTEN_CLIENT_URLS}, {argument: '--listen-client-urls[= ](\S+)'}]
  - {name: port, from: [{value: urls, take: Least, find: ':(\d+)(?:[,/]|$)'}]}
  - {name: mutual, from: [{env: ETCD_CLIENT_CERT_AUTH}]}
  - {name: mutualFlag, from: [{argument: '(--client-cert-auth)(?:=true)?(?: |$)'}]}
  - {name: authority, from: [{argument: '--trusted-ca-file[= ](\S+)'}]}
  - {name: certificate, from: [{argument: '--cert-file[= ](\S+)'}]}
  - {name: key, from: [{argument: '--key-file[= ](\S+)'}]}
  port: <port>
  tls:
    when: urls starts with 'https'
    authority: [{envFile: ETCD_TRUSTED_CA_FILE}, {file: <authority>}, {envFile: ETCD_CERT_FILE}]
    certificate: [{when: mutual is 'true', envFile: ETCD_CERT_FILE}, {when: mutualFlag is known, file: <certificate>}]
    key: [{when: mutual is 'true', envFile: ETCD_KEY_FILE}, {when: mutualFlag is known, file: <key>}]
  user: [{text: root}]
  password: [{env: ETCD_ROOT_PASSWORD}, {envFile: ETCD_ROOT_PASSWORD_FILE}]
