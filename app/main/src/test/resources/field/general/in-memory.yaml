apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: grid, namespace: db}, spec: {replicas: 1, selector: {matchLabels: {app: grid}}, template: {metadata: {labels: {app: grid}}, spec: {containers: [{name: main, image: acme/db}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: grid-0, namespace: db, labels: {app: grid}, ownerReferences: [{kind: StatefulSet, name: grid, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: acme/db}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
