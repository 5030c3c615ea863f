apiVersion: v1
kind: List
items:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: db}, spec: {instances: 3, postgresql: {synchronous: {method: any, number: 1, dataDurability: preferred, failoverQuorum: true}}}}
