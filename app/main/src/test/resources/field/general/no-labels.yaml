apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: one, namespace: db}, spec: {nodeName: a1, containers: [{name: main, image: acme/db}], volumes: [{name: data, persistentVolumeClaim: {claimName: one}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: two, namespace: db}, spec: {nodeName: b1, containers: [{name: main, image: acme/db}], volumes: [{name: data, persistentVolumeClaim: {claimName: two}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: one, namespace: db}, spec: {volumeName: pv-one}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-one}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: one}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: two, namespace: db}, spec: {volumeName: pv-two}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-two}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: two}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}}}
