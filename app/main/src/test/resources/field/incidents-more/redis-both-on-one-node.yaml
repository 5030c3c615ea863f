apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: redis-0, namespace: db, labels: {app: redis}, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: redis, uid: u-redis, controller: true}]}, spec: {containers: [{name: main, image: 'redis:7'}], nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: redis-1, namespace: db, labels: {app: redis}, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: redis, uid: u-redis, controller: true}]}, spec: {containers: [{name: main, image: 'redis:7'}], nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: redis, namespace: db, uid: u-redis}, spec: {replicas: 2, selector: {matchLabels: {app: redis}}, template: {metadata: {labels: {app: redis}}, spec: {containers: [{name: main, image: 'redis:7'}]}}}}
