apiVersion: v1
kind: List
items:
- {apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: logs, namespace: db}, spec: {nodeSets: [{name: d, zoneAwareness: {}, config: {cluster.routing.allocation.awareness.attributes: k8s_node_name}}]}, status: {health: green}}
