apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-rabbitmq-0, namespace: db}, spec: {volumeName: db-rabbitmq-0}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: db-rabbitmq-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: db-rabbitmq-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-rabbitmq-0, namespace: db, labels: {app.kubernetes.io/name: rabbitmq, app.kubernetes.io/instance: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db-rabbitmq, uid: db-rabbitmq, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'bitnami/rabbitmq:4.1.3'}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-rabbitmq-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
