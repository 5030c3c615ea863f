apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
status: {ceph: {health: HEALTH_ERR, details: {error: {severity: Urgent, message: failed to get status}}}}
