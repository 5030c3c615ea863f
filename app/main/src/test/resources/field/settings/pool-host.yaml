apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: block, namespace: rook-ceph}, spec: {failureDomain: host, replicated: {size: 3}, erasureCoded: {dataChunks: 0, codingChunks: 0}}}
