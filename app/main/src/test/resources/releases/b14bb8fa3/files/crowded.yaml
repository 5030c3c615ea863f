# Two of three members share zone a. It goes with files/demo/cluster.
apiVersion: v1
kind: List
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata: {name: kv, namespace: db}
  spec:
    enforcement: Enforce
    selector: {matchLabels: {app: kv}}
    roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}], volume: {copies: 0}}]
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: kv, namespace: db, uid: kv}
  spec:
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: kv}}
    template: {metadata: {labels: {app: kv}}, spec: {containers: [{name: db, image: db}]}}
- apiVersion: v1
  kind: Pod
  metadata: {name: kv-0, namespace: db, labels: {app: kv}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: kv, uid: kv, controller: true}]}
  spec: {nodeName: a1, containers: [{name: db, image: db}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: kv-1, namespace: db, labels: {app: kv}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: kv, uid: kv, controller: true}]}
  spec: {nodeName: a2, containers: [{name: db, image: db}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: kv-2, namespace: db, labels: {app: kv}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: kv, uid: kv, controller: true}]}
  spec: {nodeName: b1, containers: [{name: db, image: db}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
