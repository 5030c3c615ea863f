apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: wiki-5d-x0, namespace: db, labels: {app: wiki}, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: wiki-5d, uid: u-wiki-5d, controller: true}]}, spec: {containers: [{name: main, image: 'app:1', volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, hostPath: {path: /srv/wiki}}], nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
