apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: logicvolumes.carina.storage.io}
spec:
  group: carina.storage.io
  scope: Cluster
  names: {plural: logicvolumes, singular: logicvolume, kind: LogicVolume, listKind: LogicVolumeList}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [deviceGroup, nameSpace, nodeName, pvc, size]
            properties:
              deviceGroup: {type: string}
              nameSpace: {type: string}
              nodeName: {type: string}
              pvc: {type: string}
              size: {x-kubernetes-int-or-string: true}
          status:
            type: object
            properties:
              status: {type: string}
              code: {type: integer, format: int32}
              message: {type: string}
              volumeID: {type: string}
