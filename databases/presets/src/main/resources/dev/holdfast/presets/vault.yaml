name: vault
database: Vault or OpenBao
each: [app.kubernetes.io/instance, app.kubernetes.io/name]
selector:
  matchLabels: {component: server}
match: {when: "app.kubernetes.io/name matches '(^|-)(vault|openbao)$'"}
values:
- name: storage
  from:
  - file: &file '.+\.(hcl|json)'
    find: '(?m)(?:^[ \t]*storage[ \t]+"?|"storage"\s{0,9}:\s{0,9}\{\s{0,40}")(\w+)'
  - {argument: ' server -(dev)\b'}
- {name: consul, from: [{file: *file, find: 'storage[ \t]+"consul"[^}]{0,400}?address[ \t]*=[ \t]*"(?!HOST_IP)([^"]{1,253})"'}]}
- {name: seal, from: [{file: *file, find: &seal '(?m)^[ \t]*seal[ \t]+"(?!shamir)(\w+)"'}]}
- {name: sealed, from: [{label: vault-sealed}, {label: openbao-sealed}]}
# With Raft, a server is Ready once unsealed (vault-helm, server-statefulset.yaml), and gets a snapshot (hashicorp/raft, replication.go).
unfilled: storage is one of 'file,inmem,dev'
roles:
- role:
    name: servers
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read:
  - assumed: The storage is Raft, which needs a majority.
    from:
    - {when: storage is 'raft', says: "Raft storage, which needs a majority"}
    - when: storage matches '^(file|inmem|dev)$'
      says: <storage> storage, which has one copy
      role: {replication: {factor: 1}}
    - when: storage is known
      says: <storage> storage, so one server is enough
      assumed: The storage outlives the failure.
      role:
        quorum: {read: One, write: One}
        volume: {copies: 0}
        survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
    - when: volumes is 0
      says: no volume
      assumed: The storage is outside the pods.
      role: {uncertain: {as: Guess, because: its storage was not read}}
  - assumed: Somebody unseals a server that has restarted.
    from:
    - {file: *file, find: *seal, is: .+, says: auto-unseal by <value>}
down:
- {when: sealed is 'true', because: it is sealed, despiteReport: true, afterRestart: not seal is known}
needs:
- {what: Consul, like: consul, at: consul, when: storage is 'consul'}
