apiVersion: v1
kind: List
items:
- {apiVersion: minio.min.io/v2, kind: Tenant, metadata: {name: s3, namespace: db}, spec: {pools: [{name: old, servers: 4, volumesPerServer: 1}, {name: p0, servers: 9, volumesPerServer: 1}]}}
