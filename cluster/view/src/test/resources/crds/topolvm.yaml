apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: logicalvolumes.topolvm.io}
spec:
  group: topolvm.io
  scope: Cluster
  names: {plural: logicalvolumes, singular: logicalvolume, kind: LogicalVolume, listKind: LogicalVolumeList}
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
            required: [name, nodeName, size]
            properties:
              name: {type: string}
              nodeName: {type: string}
              size: {x-kubernetes-int-or-string: true}
              deviceClass: {type: string}
          status:
            type: object
            properties:
              volumeID: {type: string}
              code: {type: integer, format: int32}
              message: {type: string}
