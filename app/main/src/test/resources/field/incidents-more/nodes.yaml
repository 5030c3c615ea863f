apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {kubernetes.io/hostname: a1, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {kubernetes.io/hostname: b1, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}}, status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {kubernetes.io/hostname: c1, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}}, status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system, creationTimestamp: '2026-02-01T08:00:00Z', ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: dns, uid: u-dns, controller: true}]}, spec: {containers: [{name: main, image: 'app:1'}], nodeName: c1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
