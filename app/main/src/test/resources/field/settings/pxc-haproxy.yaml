apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: shop-haproxy-0, namespace: db, labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: shop, app.kubernetes.io/component: haproxy}, ownerReferences: [{kind: StatefulSet, name: shop-haproxy, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: registry.example/main}], volumes: []}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: shop-haproxy-1, namespace: db, labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: shop, app.kubernetes.io/component: haproxy}, ownerReferences: [{kind: StatefulSet, name: shop-haproxy, controller: true}]}, spec: {nodeName: a2, containers: [{name: main, image: registry.example/main}], volumes: []}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
