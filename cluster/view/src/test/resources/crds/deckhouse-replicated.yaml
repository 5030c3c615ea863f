apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: replicatedvolumes.storage.deckhouse.io}
spec:
  group: storage.deckhouse.io
  scope: Cluster
  names: {plural: replicatedvolumes, singular: replicatedvolume, kind: ReplicatedVolume, listKind: ReplicatedVolumeList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [metadata, spec]
        properties:
          metadata: {type: object}
          spec:
            type: object
            required: [size]
            properties:
              size: {x-kubernetes-int-or-string: true}
              configurationMode: {type: string, enum: [Auto, Manual], default: Auto}
              replicatedStorageClassName: {type: string, minLength: 1}
          status:
            type: object
            required: [datameshRevision, effectiveLayout]
            properties:
              datameshRevision: {type: integer, format: int64}
              effectiveLayout:
                type: object
                default: {totalVoters: 0, reachableVoters: 0, upToDateVoters: 0, totalTieBreakers: 0, reachableTieBreakers: 0, staleAgents: 0}
                properties:
                  totalVoters: {type: integer}
                  reachableVoters: {type: integer}
                  upToDateVoters: {type: integer}
                  totalTieBreakers: {type: integer}
                  reachableTieBreakers: {type: integer}
                  staleAgents: {type: integer}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: replicatedvolumereplicas.storage.deckhouse.io}
spec:
  group: storage.deckhouse.io
  scope: Cluster
  names: {plural: replicatedvolumereplicas, singular: replicatedvolumereplica, kind: ReplicatedVolumeReplica, listKind: ReplicatedVolumeReplicaList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [metadata, spec]
        properties:
          metadata: {type: object}
          spec:
            type: object
            required: [replicatedVolumeName, type]
            properties:
              replicatedVolumeName: {type: string, minLength: 1, maxLength: 120}
              nodeName: {type: string, minLength: 1, maxLength: 253}
              type: {type: string, enum: [Diskful, ShadowDiskful, Access, TieBreaker]}
          status:
            type: object
            properties:
              phase:
                type: string
                enum: [Pending, Provisioning, Configuring, WaitingForDatamesh, Synchronizing, Healthy, PartiallyDegraded, Degraded, Critical, Progressing, AgentNotReady, Terminating]
              quorum: {type: boolean}
              type: {type: string, enum: [Diskful, Diskless]}
              backingVolume:
                type: object
                properties:
                  state: {type: string}
