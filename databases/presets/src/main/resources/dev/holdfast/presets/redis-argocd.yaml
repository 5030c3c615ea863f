name: redis-argocd
database: Redis with Sentinel (Argo CD)
each: []
selector:
  matchLabels: {app.kubernetes.io/name: argocd-redis-ha}
match: {owner: StatefulSet}
# It is the chart redis-ha, whose pods start as replicas of the master (argo-cd: redis-ha/chart/requirements.yaml; redis-ha: _configs.tpl).
unfilled: 'false'
# The majority is for elections. A write waits for no replica.
writes: {asynchronous: 'true'}
# It is a cache, unless somebody has given it a disk.
scratch: emptyDir
roles:
- assumed: A failover needs a majority of the Sentinels, as in Argo CD's manifest.
  role:
    name: redis
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
report:
  reporter: redis-sentinel
  values:
  - {name: tlsPort, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*tls-port (\d{1,5})\b'}]}
  - {name: plainPort, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*port (\d{1,5})\b'}]}
  - name: sentinelPort
    from:
    - {when: tlsPort is known, file: 'sentinel\.conf', find: '(?m)^[ \t]*tls-port (\d{1,5})\b'}
    - {file: 'sentinel\.conf', find: '(?m)^[ \t]*port (\d{1,5})\b'}
  - {name: authority, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*tls-ca-cert-file (\S{1,253})'}]}
  - {name: certificate, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*tls-cert-file (\S{1,253})'}]}
  - {name: key, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*tls-key-file (\S{1,253})'}]}
  - {name: mutual, from: [{file: 'redis\.conf', find: '(?m)^[ \t]*tls-auth-clients (\w{1,8})\b', unset: 'yes'}]}
  port: <tlsPort otherwise plainPort>
  tls:
    when: tlsPort is known
    authority: [{file: <authority>}]
    certificate: [{when: mutual is 'yes', file: <certificate>}]
    key: [{when: mutual is 'yes', file: <key>}]
  password: [{env: AUTH}]
  options: {sentinelPort: <sentinelPort>, persistence: ignored} # it is a cache
