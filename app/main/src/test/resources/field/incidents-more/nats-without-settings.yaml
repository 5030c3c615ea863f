apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: nats-0, namespace: db, labels: {app: nats}, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: nats, uid: u-nats, controller: true}]}, spec: {containers: [{name: main, image: 'nats:2'}], nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: nats, namespace: db, uid: u-nats}, spec: {replicas: 1, selector: {matchLabels: {app: nats}}, template: {metadata: {labels: {app: nats}}, spec: {containers: [{name: main, image: 'nats:2'}]}}}}
