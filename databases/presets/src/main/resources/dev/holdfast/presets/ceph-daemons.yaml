# They write logs and crash reports to directories of their nodes.
name: ceph-daemons
database: Ceph (Rook)
each: []
selector:
  matchExpressions:
  - key: app
    operator: In
    values: [rook-ceph-mgr, rook-ceph-rgw, rook-ceph-nfs, rook-ceph-nvmeof, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-rbd-mirror, rook-ceph-fs-mirror,
      rook-ceph-operator, rook-ceph-tools, rook-direct-mount, csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner, csi-nfsplugin-provisioner]
keepsData: false
