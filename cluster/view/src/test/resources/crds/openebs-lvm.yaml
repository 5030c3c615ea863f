apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lvmvolumes.local.openebs.io}
spec:
  group: local.openebs.io
  scope: Namespaced
  names: {plural: lvmvolumes, singular: lvmvolume, kind: LVMVolume, listKind: LVMVolumeList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [capacity, ownerNodeID, vgPattern, volGroup]
            properties:
              capacity: {type: string, minLength: 1}
              ownerNodeID: {type: string, minLength: 1}
              vgPattern: {type: string}
              volGroup: {type: string}
          status:
            type: object
            properties:
              state: {type: string, enum: [Pending, Ready, Failed]}
              error:
                type: object
                properties:
                  code: {type: string}
                  message: {type: string}
