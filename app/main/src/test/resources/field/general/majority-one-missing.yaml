apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: store, namespace: db, annotations: {holdfast.dev/data: majority}}, spec: {replicas: 3, selector: {matchLabels: {app: store}}, template: {metadata: {labels: {app: store}}, spec: {containers: [{name: main, image: acme/db}]}}, volumeClaimTemplates: [{metadata: {name: data}}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: store-0, namespace: db, labels: {app: store}, ownerReferences: [{kind: StatefulSet, name: store, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: acme/db}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-store-0, namespace: db}, spec: {volumeName: pv-data-store-0}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-data-store-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: data-store-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: store-1, namespace: db, labels: {app: store}, ownerReferences: [{kind: StatefulSet, name: store, controller: true}]}, spec: {nodeName: b1, containers: [{name: main, image: acme/db}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-1}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-store-1, namespace: db}, spec: {volumeName: pv-data-store-1}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-data-store-1}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: data-store-1}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}}}
