apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-loki-0, namespace: db}, spec: {volumeName: loki-0}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: loki-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: loki-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: loki-0, namespace: db, labels: {app.kubernetes.io/name: loki, app.kubernetes.io/instance: db, app.kubernetes.io/component: single-binary}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: loki, uid: loki, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: grafana/loki}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-loki-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
