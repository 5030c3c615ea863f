apiVersion: v1
kind: List
items:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: db, annotations: {cnpg.io/hibernation: 'on'}}, spec: {instances: 3}}
