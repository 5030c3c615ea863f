apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: loki-0, namespace: db, labels: {app: loki}, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: loki, uid: u-loki, controller: true}]}, spec: {containers: [{name: main, image: 'grafana/loki:2.9', volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, emptyDir: {}}], nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: loki, namespace: db, uid: u-loki}, spec: {replicas: 1, selector: {matchLabels: {app: loki}}, template: {metadata: {labels: {app: loki}}, spec: {containers: [{name: main, image: 'grafana/loki:2.9', volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, emptyDir: {}}]}}}}
