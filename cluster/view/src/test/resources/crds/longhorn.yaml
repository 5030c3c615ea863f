apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: volumes.longhorn.io}
spec:
  group: longhorn.io
  scope: Namespaced
  names: {plural: volumes, singular: volume, kind: Volume, listKind: VolumeList}
  versions:
  - name: v1beta2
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
              size: {type: string, format: int64}
              numberOfReplicas: {type: integer}
              accessMode: {type: string, enum: [rwo, rwx]}
              migratable: {type: boolean}
              dataLocality: {type: string, enum: [disabled, best-effort, strict-local]}
              dataEngine: {type: string, enum: [v1, v2]}
              dataLayout:
                type: object
                properties:
                  type: {type: string}
          status:
            type: object
            properties:
              state: {type: string}
              robustness: {type: string}
              currentNodeID: {type: string}
              actualSize: {type: integer, format: int64}
              lastDegradedAt: {type: string}
              conditions:
                type: array
                nullable: true
                items:
                  type: object
                  properties:
                    type: {type: string}
                    status: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: replicas.longhorn.io}
spec:
  group: longhorn.io
  scope: Namespaced
  names: {plural: replicas, singular: replica, kind: Replica, listKind: ReplicaList}
  versions:
  - name: v1beta2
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
              nodeID: {type: string}
              active: {type: boolean}
              healthyAt: {type: string}
              lastHealthyAt: {type: string}
              diskID: {type: string}
              failedAt: {type: string}
              evictionRequested: {type: boolean}
              desireState: {type: string}
          status:
            type: object
            properties:
              currentState: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nodes.longhorn.io}
spec:
  group: longhorn.io
  scope: Namespaced
  names: {plural: nodes, singular: node, kind: Node, listKind: NodeList}
  versions:
  - name: v1beta2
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
              name: {type: string}
              allowScheduling: {type: boolean}
              disks:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    allowScheduling: {type: boolean}
              evictionRequested: {type: boolean}
          status:
            type: object
            properties:
              conditions:
                type: array
                nullable: true
                items:
                  type: object
                  properties:
                    type: {type: string}
                    status: {type: string}
                    reason: {type: string}
                    message: {type: string}
                    lastProbeTime: {type: string}
                    lastTransitionTime: {type: string}
              diskStatus:
                type: object
                nullable: true
                additionalProperties:
                  type: object
                  properties:
                    diskUUID: {type: string}
                    diskType: {type: string}
                    storageAvailable: {type: integer, format: int64}
                    storageMaximum: {type: integer, format: int64}
                    conditions:
                      type: array
                      nullable: true
                      items:
                        type: object
                        properties:
                          type: {type: string}
                          status: {type: string}
                          reason: {type: string}
              region: {type: string}
              zone: {type: string}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: settings.longhorn.io}
spec:
  group: longhorn.io
  scope: Namespaced
  names: {plural: settings, singular: setting, kind: Setting, listKind: SettingList}
  versions:
  - name: v1beta2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          value: {type: string}
