apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephCluster, metadata: {name: rook-ceph, namespace: rook-ceph}, spec: {mon: {count: 3}}, status: {ceph: {health: HEALTH_WARN, details: {RECENT_CRASH: {severity: HEALTH_WARN, message: 1 daemons have recently crashed}}}}}
