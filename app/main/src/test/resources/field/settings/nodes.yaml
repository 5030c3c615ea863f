apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {topology.kubernetes.io/zone: a, kubernetes.io/hostname: a1}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: a2, labels: {topology.kubernetes.io/zone: a, kubernetes.io/hostname: a2}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: a3, labels: {topology.kubernetes.io/zone: a, kubernetes.io/hostname: a3}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {topology.kubernetes.io/zone: b, kubernetes.io/hostname: b1}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b2, labels: {topology.kubernetes.io/zone: b, kubernetes.io/hostname: b2}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b3, labels: {topology.kubernetes.io/zone: b, kubernetes.io/hostname: b3}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {topology.kubernetes.io/zone: c, kubernetes.io/hostname: c1}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c2, labels: {topology.kubernetes.io/zone: c, kubernetes.io/hostname: c2}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c3, labels: {topology.kubernetes.io/zone: c, kubernetes.io/hostname: c3}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: dns-0, namespace: kube-system, labels: {}, ownerReferences: [{kind: ReplicaSet, name: dns, controller: true}]}, spec: {nodeName: c3, containers: [{name: main, image: registry.example/main}], volumes: []}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
