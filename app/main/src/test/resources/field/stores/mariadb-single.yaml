apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: db, uid: db}, spec: {replicas: 1, selector: {matchLabels: {app.kubernetes.io/name: mariadb, app.kubernetes.io/instance: db}}, template: {metadata: {labels: {app.kubernetes.io/name: mariadb, app.kubernetes.io/instance: db}}}, volumeClaimTemplates: [{metadata: {name: data}}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: db}, spec: {volumeName: db-0}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: db-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: db-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: db, labels: {app.kubernetes.io/name: mariadb, app.kubernetes.io/instance: db}, ownerReferences: [{kind: StatefulSet, name: db, uid: db, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'library/mariadb:11'}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
