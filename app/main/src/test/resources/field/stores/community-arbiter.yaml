apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: db, uid: db}, spec: {replicas: 2, selector: {matchLabels: {app: db-svc}}, template: {metadata: {labels: {app: db-svc}}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: db, labels: {app: db-svc, statefulset.kubernetes.io/pod-name: db-0}, ownerReferences: [{kind: StatefulSet, name: db, uid: db, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'mongodb/mongodb-community-server:8'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-1, namespace: db, labels: {app: db-svc, statefulset.kubernetes.io/pod-name: db-1}, ownerReferences: [{kind: StatefulSet, name: db, uid: db, controller: true}]}, spec: {nodeName: b1, containers: [{name: main, image: 'mongodb/mongodb-community-server:8'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db-arb, namespace: db, uid: db-arb}, spec: {replicas: 1, selector: {matchLabels: {app: db-svc}}, template: {metadata: {labels: {app: db-svc}}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-arb-0, namespace: db, labels: {app: db-svc, statefulset.kubernetes.io/pod-name: db-arb-0}, ownerReferences: [{kind: StatefulSet, name: db-arb, uid: db-arb, controller: true}]}, spec: {nodeName: c1, containers: [{name: main, image: 'mongodb/mongodb-community-server:8'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
