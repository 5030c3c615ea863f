apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: yb-master, namespace: db, uid: yb-master}, spec: {replicas: 1, selector: {matchLabels: {release: db, chart: yugabyte, app: yb-master}}, template: {metadata: {labels: {release: db, chart: yugabyte, app: yb-master}}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: yb-master-0, namespace: db, labels: {release: db, chart: yugabyte, app: yb-master}, ownerReferences: [{kind: StatefulSet, name: yb-master, uid: yb-master, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'yugabytedb/yugabyte:2'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: yb-tserver, namespace: db, uid: yb-tserver}, spec: {replicas: 1, selector: {matchLabels: {release: db, chart: yugabyte, app: yb-tserver}}, template: {metadata: {labels: {release: db, chart: yugabyte, app: yb-tserver}}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: yb-tserver-0, namespace: db, labels: {release: db, chart: yugabyte, app: yb-tserver}, ownerReferences: [{kind: StatefulSet, name: yb-tserver, uid: yb-tserver, controller: true}]}, spec: {nodeName: a2, containers: [{name: main, image: 'yugabytedb/yugabyte:2'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
