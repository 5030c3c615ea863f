apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: n1, labels: {kubernetes.io/hostname: n1, node-role.kubernetes.io/etcd: 'true'}}, status: {conditions: [{type: Ready, status: 'Unknown'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: n2, labels: {kubernetes.io/hostname: n2, node-role.kubernetes.io/etcd: 'true'}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: n3, labels: {kubernetes.io/hostname: n3, node-role.kubernetes.io/etcd: 'true'}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: n4, labels: {kubernetes.io/hostname: n4}}, status: {conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: n4, containers: [{name: dns, image: coredns}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
