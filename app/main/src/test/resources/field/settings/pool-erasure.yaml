apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: block, namespace: rook-ceph}, spec: {failureDomain: host, replicated: {size: 0}, erasureCoded: {dataChunks: 4, codingChunks: 2}}}
