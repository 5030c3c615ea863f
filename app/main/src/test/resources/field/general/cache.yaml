apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: cache, namespace: db}, spec: {replicas: 1, selector: {matchLabels: {app: cache}}, template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: main, image: memcached}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: cache-0, namespace: db, labels: {app: cache}, ownerReferences: [{kind: StatefulSet, name: cache, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: memcached}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
