name: dragonfly
database: Dragonfly
each: [app]
selector:
  matchLabels: {app.kubernetes.io/name: dragonfly, app.kubernetes.io/part-of: dragonfly}
values:
- {name: roleLabel, from: [{label: role}]}
promotion: {primary: roleLabel is 'master', operator: dragonflydb/operator}
# The operator makes a new pod a replica of the master (dragonfly-operator: dragonfly_pod_lifecycle_controller.go).
unfilled: 'false'
roles:
- assumed: The operator runs, and promotes a replica when the master fails. The last writes can be lost then.
  role:
    name: dragonfly
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
