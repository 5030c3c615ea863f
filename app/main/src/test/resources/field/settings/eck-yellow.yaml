apiVersion: v1
kind: List
items:
- {apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: logs, namespace: db}, spec: {nodeSets: [{name: d}]}, status: {health: yellow}}
