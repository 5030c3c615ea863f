apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: azdrivernodes.disk.csi.azure.com}
spec:
  group: disk.csi.azure.com
  scope: Namespaced
  names: {plural: azdrivernodes, singular: azdrivernode, kind: AzDriverNode, listKind: AzDriverNodeList}
  versions:
  - name: v1beta2
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [nodeName]
            properties:
              nodeName: {type: string}
          status:
            type: object
            properties:
              readyForVolumeAllocation: {type: boolean}
              lastHeartbeatTime: {type: string, format: date-time}
              statusMessage: {type: string}
