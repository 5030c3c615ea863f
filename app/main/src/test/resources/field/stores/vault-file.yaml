apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: vault, namespace: db}, data: {extraconfig-from-values.hcl: "storage \"file\" {\n  path = \"/vault/data\"\n}\n"}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: vault, namespace: db, uid: vault}, spec: {replicas: 1, selector: {matchLabels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: db, component: server}}, template: {metadata: {labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: db, component: server}}}, volumeClaimTemplates: [{metadata: {name: data}}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-vault-0, namespace: db}, spec: {volumeName: vault-0}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: vault-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: vault-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: vault-0, namespace: db, labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: db, component: server}, ownerReferences: [{kind: StatefulSet, name: vault, uid: vault, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'vault:2'}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-vault-0}}, {name: config, configMap: {name: vault}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
