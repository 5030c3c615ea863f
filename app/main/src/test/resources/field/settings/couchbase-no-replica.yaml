apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: cb-0, namespace: db, labels: {couchbase_cluster: cb, couchbase_service_data: enabled}, ownerReferences: [{kind: StatefulSet, name: cb, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: registry.example/main}], volumes: [{name: data, hostPath: {path: /data}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: cb-1, namespace: db, labels: {couchbase_cluster: cb, couchbase_service_data: enabled}, ownerReferences: [{kind: StatefulSet, name: cb, controller: true}]}, spec: {nodeName: b1, containers: [{name: main, image: registry.example/main}], volumes: [{name: data, hostPath: {path: /data}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: cb-2, namespace: db, labels: {couchbase_cluster: cb, couchbase_service_data: enabled}, ownerReferences: [{kind: StatefulSet, name: cb, controller: true}]}, spec: {nodeName: c1, containers: [{name: main, image: registry.example/main}], volumes: [{name: data, hostPath: {path: /data}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: couchbase.com/v2, kind: CouchbaseBucket, metadata: {name: cache, namespace: db}, spec: {replicas: 0}}
