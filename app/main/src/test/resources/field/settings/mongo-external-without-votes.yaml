apiVersion: v1
kind: List
items:
- {apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDB, metadata: {name: docs, namespace: db}, spec: {replsets: [{name: rs0, externalNodes: [{host: x.example, votes: 0, priority: 0}, {host: y.example, votes: 0, priority: 0}]}]}}
