# Three zones with three nodes each.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata:
    name: a1
    labels:
      kubernetes.io/hostname: a1
      topology.kubernetes.io/zone: a
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: a2
    labels:
      kubernetes.io/hostname: a2
      topology.kubernetes.io/zone: a
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: a3
    labels:
      kubernetes.io/hostname: a3
      topology.kubernetes.io/zone: a
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: b1
    labels:
      kubernetes.io/hostname: b1
      topology.kubernetes.io/zone: b
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: b2
    labels:
      kubernetes.io/hostname: b2
      topology.kubernetes.io/zone: b
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: b3
    labels:
      kubernetes.io/hostname: b3
      topology.kubernetes.io/zone: b
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: c1
    labels:
      kubernetes.io/hostname: c1
      topology.kubernetes.io/zone: c
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: c2
    labels:
      kubernetes.io/hostname: c2
      topology.kubernetes.io/zone: c
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: Node
  metadata:
    name: c3
    labels:
      kubernetes.io/hostname: c3
      topology.kubernetes.io/zone: c
  status:
    allocatable: {cpu: "16", memory: 64Gi, ephemeral-storage: 200Gi, pods: "110"}
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: longhorn}
  provisioner: driver.longhorn.io
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: local}
  provisioner: rancher.io/local-path
  volumeBindingMode: WaitForFirstConsumer
# Longhorn's view of the nodes. A failed disk would show in their status.
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: a1, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: a2, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: a3, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: b1, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: b2, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: b3, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: c1, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: c2, namespace: longhorn-system}}
- {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: c3, namespace: longhorn-system}}
