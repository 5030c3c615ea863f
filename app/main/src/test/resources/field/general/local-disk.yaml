apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: wiki-7d9f-xa1, namespace: db, labels: {app: wiki, pod-template-hash: 7d9f}, ownerReferences: [{kind: ReplicaSet, name: wiki-7d9f, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: acme/db}], volumes: [{name: data, persistentVolumeClaim: {claimName: wiki}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: wiki, namespace: db}, spec: {volumeName: pv-wiki}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-wiki}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: wiki}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a1]}]}]}}}}
