apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zfsvolumes.zfs.openebs.io}
spec:
  group: zfs.openebs.io
  scope: Namespaced
  names: {plural: zfsvolumes, singular: zfsvolume, kind: ZFSVolume, listKind: ZFSVolumeList}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [capacity, ownerNodeID, poolName, volumeType]
            properties:
              capacity: {type: string, minLength: 1}
              ownerNodeID: {type: string, minLength: 1}
              poolName: {type: string, minLength: 1}
              volumeType: {type: string, enum: [ZVOL, DATASET]}
          status:
            type: object
            properties:
              state: {type: string, enum: [Pending, Ready, Failed]}
