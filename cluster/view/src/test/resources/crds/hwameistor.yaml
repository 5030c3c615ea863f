apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: localvolumes.hwameistor.io}
spec:
  group: hwameistor.io
  scope: Cluster
  names: {plural: localvolumes, singular: localvolume, kind: LocalVolume, listKind: LocalVolumeList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              replicaNumber: {type: integer, format: int64, minimum: 1, maximum: 4}
              requiredCapacityBytes: {type: integer, format: int64, minimum: 4194304}
              delete: {type: boolean, default: false}
              poolName: {type: string}
          status:
            type: object
            required: [rawblock]
            properties:
              rawblock: {type: boolean, default: false}
              publishedNode: {type: string}
              state: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: localvolumereplicas.hwameistor.io}
spec:
  group: hwameistor.io
  scope: Cluster
  names: {plural: localvolumereplicas, singular: localvolumereplica, kind: LocalVolumeReplica, listKind: LocalVolumeReplicaList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              volumeName: {type: string}
              nodeName: {type: string}
              delete: {type: boolean, default: false}
              poolName: {type: string}
              requiredCapacityBytes: {type: integer, format: int64, minimum: 4194304}
          status:
            type: object
            properties:
              state: {type: string}
              synced: {type: boolean, default: false}
              inuse: {type: boolean, default: false}
              haState:
                type: object
                required: [state]
                properties:
                  state: {type: string}
                  reason: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: localstoragenodes.hwameistor.io}
spec:
  group: hwameistor.io
  scope: Cluster
  names: {plural: localstoragenodes, singular: localstoragenode, kind: LocalStorageNode, listKind: LocalStorageNodeList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              hostname: {type: string}
              storageIP: {type: string}
          status:
            type: object
            properties:
              state: {type: string}
