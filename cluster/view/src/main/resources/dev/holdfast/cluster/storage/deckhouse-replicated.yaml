# Deckhouse sds-replicated-volume: DRBD with quorum. Access and TieBreaker replicas hold no data; a ShadowDiskful one
# holds data without a vote, and so does not help the volume to attach.
name: deckhouse-replicated
drivers: [replicated.csi.storage.deckhouse.io]
namespaces: [d8-sds-replicated-volume]
join: {by: VolumeHandle}
copies:
  resource: {group: storage.deckhouse.io, version: v1alpha1, plural: replicatedvolumereplicas, kind: ReplicatedVolumeReplica, namespaced: false}
  key: spec.replicatedVolumeName
  node: spec.nodeName
  only: [{path: spec.type, in: [Diskful]}]
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Stale
    when: [{path: status.backingVolume.state, in: [Outdated, Failed, Detaching, Diskless]}]
  - state: Rebuilding
    when: [{path: status.backingVolume.state, in: [Inconsistent, Negotiating, Attaching]}]
  - state: Stale
    when: [{path: status.quorum, in: ["false"]}]
  - state: Current
    when:
    - {path: status.phase, in: [Healthy, PartiallyDegraded]}
    - {path: status.quorum, in: ["true"]}
    - {path: status.backingVolume.state, in: [UpToDate]}
  usable: Majority
  # Node affinity tells neither the state of the copies nor the quorum.
  affinity: none
volume:
  resource: {group: storage.deckhouse.io, version: v1alpha1, plural: replicatedvolumes, kind: ReplicatedVolume, namespaced: false}
  key: metadata.name
  wanted: status.effectiveLayout.totalVoters
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
