apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"3f326ab9-885c","phase":"Running","at":"2027-01-01T10:23:19.100546761Z","cordoned":true,"tried":true,"before":{"uid":"281fa780-4564-4f56-85c2-1a5a92bc9809","boot":"","readySince":"2027-01-01T10:20:45Z"}}'
      holdfast.dev/drained-members: default/cassandra-1,default/postgres-2
      holdfast.dev/drained-until: "2027-01-01T10:23:59Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-01T10:20:45Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-0
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-0
    resourceVersion: "1874"
    uid: 281fa780-4564-4f56-85c2-1a5a92bc9809
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-01T10:23:14Z"
    unschedulable: true
  status:
    allocatable:
      cpu: "16"
      ephemeral-storage: 100Gi
      memory: 64Gi
      pods: "110"
    capacity:
      cpu: "16"
      ephemeral-storage: 100Gi
      memory: 64Gi
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-01T10:20:45Z"
      lastTransitionTime: "2027-01-01T10:20:45Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-01T10:20:45Z"
      lastTransitionTime: "2027-01-01T10:20:45Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-01T10:20:45Z"
      lastTransitionTime: "2027-01-01T10:20:45Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-01T10:20:45Z"
      lastTransitionTime: "2027-01-01T10:20:45Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-01T10:20:45Z"
      lastTransitionTime: "2027-01-01T10:20:45Z"
      message: RouteController created a route
      reason: RouteCreated
      status: "False"
      type: NetworkUnavailable
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: amd64
      bootID: ""
      containerRuntimeVersion: kwok-0.8.0
      kernelVersion: kwok-0.8.0
      kubeProxyVersion: kwok-0.8.0
      kubeletVersion: kwok-0.8.0
      machineID: ""
      operatingSystem: linux
      osImage: ""
      systemUUID: ""
    phase: Running
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    annotations:
      holdfast.dev/drain: H4sIAAAAAAAA/52R0W7CIBSGX8Wc63YCZa3yHLua8YK2VBsRDNSZzfjuO7jMgHY1WUJIOP3+0/Off3UGdzQggMqCVQtV5pyXS8hADlhkhFU5oXjeKBGsEJS/MMp5RdmyeEfKqJPyIyQRvAzfT/JDgViBzAmsM6hVZ10onOFgdd98orJVnTzqYd5I76VpnUSZsxop2Kt9rZzHwkHLRnkQZ7hh2BGfxraBbPIKqdbuZW98+GED60sWwTSCgzSB5R3MIrjOeQrXd3CRwMU0zJMx2PQYr4nB8tEg0oPcKXN9R1Zx01puwrqQ8Fvrhk5qfV2ftl7N6OzLGuxKsMNIEgfrh41TfjqIXyrJ4Y9t3ViaWFqMZXZj2bPIYvuR6p/uT/2un4dr2nYgEsujMUajPR/npxHJHsZDadeb3m9VCwJVXl3W3xuqaxGxAwAA
      holdfast.dev/wiped: H4sIAAAAAAAA/z2NzQqEMBCD32XOLdjdqXX6KuJhbEco27Wy/lzEd996EXJIIMnXnzCXKOCBdQMKeANvHHVVRKRg5PABP3FeRUEoS5IVfH/CUfL+vWfLEfT4sowYnG7EkcYgqLlBo528W2YcrVCs3ymCxw5N2zoyCqaUs8QH11mrIJfA+eHFvRK2317tXLYU7vYdr+Ea/kgBAT65AAAA
    creationTimestamp: "2027-01-01T10:23:13Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "1875"
    uid: d5998193-eb81-4076-9c83-f28c5fc7eb5d
  spec:
    holderIdentity: vm pid 21483 1a3278e6-4469 a9de6e4a
    leaseDurationSeconds: 20
    renewTime: "2027-01-01T10:23:19.211311Z"
kind: List
metadata:
  resourceVersion: ""
