# Ceph (Rook), failureDomain host; the CRUSH host is the rack; many OSDs per node
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-ceph
  namespace: db
spec:
  selector:
    matchLabels:
      rook_cluster: rook-ceph
  roles:
  - name: mons
    selector:
      matchLabels:
        app: rook-ceph-mon
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: osds
    selector:
      matchLabels:
        app: rook-ceph-osd
    replication:
      by: Any
      factor: 3
      rack:
        label: topology-location-host
        domain: node
    quorum:
      read: 2
      write: 2
    survive:
    - lose:
        node: 1
    spread:
    - domain: node
      max: 24
      mode: Preferred
