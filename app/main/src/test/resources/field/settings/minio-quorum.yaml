apiVersion: v1
kind: List
items:
- {apiVersion: minio.min.io/v2, kind: Tenant, metadata: {name: s3, namespace: db}, spec: {}, status: {writeQuorum: 6}}
