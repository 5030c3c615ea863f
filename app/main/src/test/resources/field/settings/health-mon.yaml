apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephCluster, metadata: {name: rook-ceph, namespace: rook-ceph}, spec: {mon: {count: 3}}, status: {ceph: {health: HEALTH_WARN, details: {MON_DOWN: {severity: HEALTH_WARN, message: '1/3 mons down, quorum a,b'}}}}}
