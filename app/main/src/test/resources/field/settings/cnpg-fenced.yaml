apiVersion: v1
kind: List
items:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: db, annotations: {cnpg.io/fencedInstances: '["db-2"]'}}, spec: {instances: 3}}
