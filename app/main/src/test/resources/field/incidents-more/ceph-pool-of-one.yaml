apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: scratch, namespace: rook-ceph}
spec: {replicated: {size: 1}}
