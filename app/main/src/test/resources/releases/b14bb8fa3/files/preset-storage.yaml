name: ceph
database: Ceph (Rook)
each: [rook_cluster]
selector:
  matchExpressions:
  - {key: app, operator: In, values: [rook-ceph-mon, rook-ceph-osd, rook-ceph-mds]}
  - {key: mon_canary, operator: DoesNotExist}
resource: {group: ceph.rook.io, kind: CephCluster, plural: cephclusters}
resources:
  blockPools: {group: ceph.rook.io, kind: CephBlockPool, plural: cephblockpools}
  # Within forEach, the name above stands for the current pool alone.
  allBlockPools: {group: ceph.rook.io, kind: CephBlockPool, plural: cephblockpools}
  filesystems: {group: ceph.rook.io, kind: CephFilesystem, plural: cephfilesystems}
  stores: {group: ceph.rook.io, kind: CephObjectStore, plural: cephobjectstores}
  objectZones: {group: ceph.rook.io, kind: CephObjectZone, plural: cephobjectzones}
values:
# One pool. Rook writes 0 into the fields of the kind that a pool is not.
- {name: size, from: [{resource: item, path: replicated.size, unset: 0}]}
- {name: dataChunks, from: [{resource: item, path: erasureCoded.dataChunks, unset: 0}]}
- {name: codingChunks, from: [{resource: item, path: erasureCoded.codingChunks, unset: 0}]}
- {name: width, from: [{value: if size above 0 then size else dataChunks + codingChunks}]}
- name: minSize
  from:
  - {resource: item, path: parameters.min_size, is: '[1-9]\d?'}
  - value: if size above 0 then size - size / 2 else dataChunks + (codingChunks - 1 up to 1 at least 0)
- {name: domain, from: [{resource: item, path: failureDomain, unset: host}]}
- {name: perDomain, from: [{resource: item, path: replicated.replicasPerFailureDomain, unset: 1}]}
- {name: poolClass, from: [{resource: item, path: deviceClass}]}
- {name: hybrid, from: [{resource: item, path: replicated.hybridStorage.primaryDeviceClass}]}
- {name: classes, from: [{label: device-class, take: Count}]}
- name: domains
  from:
  - {when: domain is 'host', label: topology-location-host, take: Different}
  - {when: domain is 'zone', label: topology-location-zone, take: Different}
  - {when: domain is 'rack', label: topology-location-rack, take: Different}
  - {when: domain is 'host', value: members}
- {name: poolName, from: [{resource: item, path: name}, {value: item}]}
- {name: active, from: [{resource: item, path: spec.metadataServer.activeCount, unset: 1}]}
# All pools.
- {name: blockNames, from: [{resource: allBlockPools, path: metadata.name, take: All}]}
- {name: blockPoolCount, from: [{resource: blockPools, path: metadata.name, take: Count}, &none {value: "0"}]}
- {name: filesystemCount, from: [{resource: filesystems, path: spec.metadataPool, take: Count}, *none]}
- name: storeCount
  from: [{resource: objectZones, path: spec.dataPool, take: Count}, {resource: stores, path: spec.dataPool, take: Count}, *none]
# Health.
- {name: daemon, from: [{label: app, find: rook-ceph-(.+)}]}
- {name: stoppedOsds, from: [{value: if daemon is 'osd' then 1 - running else 0, take: Sum}]}
- {name: stoppedMons, from: [{value: if daemon is 'mon' then 1 - running else 0, take: Sum}]}
- {name: health, from: [{path: status.ceph.health}]}
- {name: checked, from: [{path: status.ceph.lastChecked}]}
- {name: details, from: [{path: status.ceph.details, take: Count}]}
- {name: osdsDown, from: [{path: status.ceph.details.OSD_DOWN.message, find: ^(\d+)}]}
- {name: monsDown, from: [{path: status.ceph.details.MON_DOWN.message, find: ^(\d+)}]}
- {name: unreachable, from: [{path: status.ceph.details.error.message}]}
- {name: unreplicated, from: [{path: status.ceph.details.POOL_NO_REDUNDANCY.message, find: ^(\d+)}]}
- {name: singleCopies, from: [{resource: blockPools, path: spec.replicated.size, find: ^(1)$, take: Count}, *none]}
- name: degraded
  from:
  - path: status.ceph.details.PG_DEGRADED.message
  - path: status.ceph.details.OSD_DOWN.message
  - path: status.ceph.details.OSD_HOST_DOWN.message
- name: damaged
  from:
  - path: status.ceph.details.PG_AVAILABILITY.message
  - path: status.ceph.details.PG_DAMAGED.message
  - path: status.ceph.details.OSD_SCRUB_ERRORS.message
  - path: status.ceph.details.OBJECT_UNFOUND.message
  - path: status.ceph.details.PG_RECOVERY_FULL.message
  - path: status.ceph.details.OSD_FULL.message
- name: mdsTrouble
  from:
  - path: status.ceph.details.MDS_ALL_DOWN.message
  - path: status.ceph.details.MDS_DAMAGE.message
  - path: status.ceph.details.FS_DEGRADED.message
  - path: status.ceph.details.FS_WITH_FAILED_MDS.message
# Ceph reports OSD_DOWN until it has marked the OSD out, and PG_DEGRADED until other OSDs have its data.
out:
  when: >-
    daemon is 'osd' and (health is 'HEALTH_OK' or health is 'HEALTH_WARN' and details above 0)
    and degraded is unknown and damaged is unknown and unreachable is unknown
  at: checked
# What pods that are down explain is counted already.
doubts:
- {when: unreachable is known, because: Rook cannot read the status of Ceph}
- {when: unreplicated above singleCopies, members: daemon is 'osd', because: "Ceph says that pools have only one copy, and no CephBlockPool shows which (pools: <unreplicated>)"}
- {when: osdsDown above stoppedOsds, members: daemon is 'osd', because: "Ceph says that OSDs are down, and their pods do not show which (down: <osdsDown>)"}
- {when: degraded is known and stoppedOsds is 0 and osdsDown is unknown, members: daemon is 'osd', because: "Ceph says: <degraded>"}
- {when: damaged is known, members: daemon is 'osd', because: "Ceph says: <damaged>"}
- {when: monsDown above stoppedMons, members: daemon is 'mon', because: "Ceph says that monitors are down, and their pods do not show which (down: <monsDown>)"}
- {when: mdsTrouble is known, members: daemon is 'mds', because: "Ceph says: <mdsTrouble>"}
- {when: "health matches 'WARN|ERR' and details is 0 and stoppedOsds + stoppedMons is 0", because: "Ceph's health is <health>, and the CephCluster does not say why"}
budgets:
  lifts:
  - {name: 'rook-ceph-osd(-.+)?', needs: [Recovery], wholeNode: true}
# Logs, crash reports and sockets. An OSD on a PVC builds its bridge directory again at each start (rook, pkg/operator/ceph/cluster/osd).
scratch: '.*/(log|crash|exporter)|rook-ceph-(log|crash)|ceph-daemons-sock-dir|.*-bridge'
# A replaced OSD is backfilled (rook, ceph-osd-mgmt.md), and a monitor syncs before it joins the quorum (ceph, mon-config-ref.rst).
unfilled: 'false'
writes: {ignoredRoles: [mds]}
roles:
- role:
    name: mons
    selector: {matchLabels: {app: rook-ceph-mon}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: Each monitor has a pod, and a majority must be up.
    from: [{path: spec.mon.count, says: "monitors: <value>", role: {replication: {factor: <value at least members>}}}]
# The clusterID of a volume is the namespace of its Ceph cluster. A block volume may keep its data in a second pool.
- forEach: blockPools
  parts: [spec]
  serves: >-
    driver matches 'rbd.csi.ceph.com$' and clusterID otherwise (if driver starts with 'rook-ceph.' then 'rook-ceph' else '') is namespace
    and (pool is unknown or (pool is poolName or dataPool is poolName)
    and (dataPool is unknown or pool is one of blockNames and dataPool is one of blockNames))
  role: &osds
    name: osds
    selector: {matchLabels: {app: rook-ceph-osd}}
    replication:
      by: Any
      factor: <members up to 3>
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: &pool
  - from:
    - when: poolClass is known and classes is members
      says: device class <poolClass>
      role: {selector: {matchLabels: {device-class: <poolClass>}}}
    - when: poolClass is known
      says: device class <poolClass>
      role: {uncertain: {as: BestCase, because: not all OSDs have the label device-class}}
    - when: hybrid is known
      says: copies on two device classes
      role: {uncertain: {as: BestCase, because: a pool with hybridStorage may keep two copies in one failure domain}}
  # Ceph leaves out a copy for which it has no failure domain.
  - otherwise: {uncertain: {as: Guess, because: the pool <item> has no size}}
    from:
    - when: width above 0
      says: "<if size above 0 then 'size' else 'chunks'> <width>, min_size <minSize>"
      role:
        replication: {factor: <width up to (if domains above 0 then domains * (perDomain at least 1) else width) otherwise width at least minSize>}
        quorum: {read: <minSize>, write: <minSize>}
  - from:
    - {when: domain is 'osd', says: "failureDomain osd, so copies may share a node"}
    - when: domain is known
      says: failureDomain <domain>
      role:
        replication:
          rack: {label: topology-location-<domain>, domain: "<if domain is 'zone' then 'zone' else 'node'>", max: <perDomain at least 1>}
- forEach: filesystems
  parts: [spec.metadataPool, spec.dataPools]
  serves: driver matches 'cephfs.csi.ceph.com$' and clusterID otherwise (if driver starts with 'rook-ceph.' then 'rook-ceph' else '') is namespace and (fsName otherwise item) is item
  role: *osds
  read: *pool
- {forEach: stores, parts: [spec.metadataPool, spec.dataPool], when: &sized {holds: width above 0}, serves: "false", role: *osds, read: *pool}
- {forEach: objectZones, parts: [spec.metadataPool, spec.dataPool], when: *sized, serves: "false", role: *osds, read: *pool}
- assumed: No pool was read. Pools with 3 copies on different hosts, of which 2 must be up. If failureDomain is zone, set rack.
  when: {holds: blockPoolCount + filesystemCount + storeCount is 0}
  serves: driver matches '(rbd|cephfs).csi.ceph.com$' and clusterID otherwise (if driver starts with 'rook-ceph.' then 'rook-ceph' else '') is namespace
  role:
    name: osds
    selector: {matchLabels: {app: rook-ceph-osd}}
    replication:
      by: Any
      factor: <members up to 3>
      rack: {label: topology-location-host, domain: node}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
# A metadata server keeps its data in the pools. It serves a volume only together with them.
- forEach: filesystems
  serves: driver matches 'cephfs.csi.ceph.com$' and clusterID otherwise (if driver starts with 'rook-ceph.' then 'rook-ceph' else '') is namespace and (fsName otherwise item) is item and filesystemCount above 0
  role:
    name: mds
    selector: {matchLabels: {app: rook-ceph-mds, rook_file_system: <item>}}
    replication: {factor: <members>}
    volume: {copies: 0}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from: [{value: active, says: "active metadata servers: <value>", role: {quorum: {read: <value up to factor>, write: <value up to factor>}}}]
- assumed: Half of the metadata servers of a file system are standbys.
  when: {holds: filesystemCount is 0}
  serves: driver matches 'cephfs.csi.ceph.com$' and clusterID otherwise (if driver starts with 'rook-ceph.' then 'rook-ceph' else '') is namespace and blockPoolCount + storeCount is 0
  role:
    name: mds
    selector: {matchLabels: {app: rook-ceph-mds}}
    replication: {by: Labels, labels: [rook_file_system], factor: <members>}
    quorum: {read: <members / 2 at least 1>, write: <members / 2 at least 1>}
    volume: {copies: 0}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
