apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: block, namespace: rook-ceph}, spec: {failureDomain: zone, replicated: {size: 2}, erasureCoded: {dataChunks: 0, codingChunks: 0}, parameters: {min_size: '2'}}}
