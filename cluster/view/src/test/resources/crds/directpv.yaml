apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: directpvvolumes.directpv.min.io}
spec:
  group: directpv.min.io
  scope: Cluster
  names: {plural: directpvvolumes, singular: directpvvolume, kind: DirectPVVolume, listKind: DirectPVVolumeList}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [metadata, status]
        properties:
          metadata: {type: object}
          status:
            type: object
            required: [availableCapacity, dataPath, fsuuid, stagingTargetPath, status, targetPath, totalCapacity, usedCapacity]
            properties:
              availableCapacity: {type: integer, format: int64}
              dataPath: {type: string}
              fsuuid: {type: string}
              stagingTargetPath: {type: string}
              status: {type: string}
              targetPath: {type: string}
              totalCapacity: {type: integer, format: int64}
              usedCapacity: {type: integer, format: int64}
              conditions:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  required: [lastTransitionTime, message, reason, status, type]
                  properties:
                    type: {type: string}
                    status: {type: string, enum: ["True", "False", Unknown]}
                    reason: {type: string, minLength: 1}
                    message: {type: string}
                    lastTransitionTime: {type: string, format: date-time}
