apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
status: {ceph: {health: HEALTH_WARN, details: {POOL_NO_REDUNDANCY: {severity: HEALTH_WARN, message: 1 pool(s) have no replicas configured}}}}
