apiVersion: v1
kind: Pod
metadata: {name: ring-0, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g0, g1"}}
spec: {nodeName: a1}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-1, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g0, g1"}}
spec: {nodeName: b1}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-2, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g0"}}
spec: {nodeName: c1}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-3, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g2"}}
spec: {nodeName: a2}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-4, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g2"}}
spec: {nodeName: b2}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-5, namespace: db, labels: {app: ring, numbered: "yes"}, annotations: {example.org/sets: "g1, g2"}}
spec: {}
status: {phase: Pending}
