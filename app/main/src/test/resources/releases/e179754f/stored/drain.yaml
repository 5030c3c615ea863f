apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"3f326ab9-885c","phase":"Running","at":"2027-01-02T01:41:18.277701089Z","cordoned":true,"tried":true,"before":{"uid":"bdfffea4-2972-444f-999f-83399b488509","boot":"","readySince":"2027-01-02T01:39:20Z"}}'
      holdfast.dev/drained-members: default/cassandra-4,default/postgres-0
      holdfast.dev/drained-until: "2027-01-02T02:11:18Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-02T01:39:20Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-0
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-0
    resourceVersion: "1631"
    uid: bdfffea4-2972-444f-999f-83399b488509
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-02T01:41:15Z"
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
    - lastHeartbeatTime: "2027-01-02T01:39:20Z"
      lastTransitionTime: "2027-01-02T01:39:20Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-02T01:39:20Z"
      lastTransitionTime: "2027-01-02T01:39:20Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-02T01:39:20Z"
      lastTransitionTime: "2027-01-02T01:39:20Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-02T01:39:20Z"
      lastTransitionTime: "2027-01-02T01:39:20Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-02T01:39:20Z"
      lastTransitionTime: "2027-01-02T01:39:20Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/52R3W7CMAyFXwX5uh1JSPnJc+xqiAu3daFaSFBThjbEu89hGmrpVrTdRLLz+djHXp+hOTowIHGmFkuap1rPV5AAtpxUQi1SIVOhnoU0WhqZPYllpoXSYvXClKMThSE5Wxkl4/8J3wjMGjAVsEkgp8o3MXGGg7d18c6VJVV4tO20wBDQlQ1yWeMtU7CnfU5N4MTBYkEBzBluGCty6HwZyTzVTJV+j7ULsWEOm0vSgWUHLtJ5Hy7uYNWBY9SD8Q6e9ZSX48q6pyzGlbOewWxokOkWX8ldO3V68KYtbuO6mAg737QVWntdn/WBJnLy4R2rClb44RIHH9ptQ2H8EN9U7w6/eLqx8vGybqz6i/3ONP90f6pf62l8xm1H4s6yHFrujPZ4nC8hkQzG49KqdnXYUQmGqwJdNp9SeM6SsQMAAA==
      holdfast.dev/wiped: H4sIAAAAAAAA/z2NOQ7DIBRE7/JrkNgxXMVygeEjoRBjxUtj+e4xRdLNSDPvjRcsLSF4CJQBgbCD59YNg1bMDgTmEF/gc6gbEohtLbiBHy84Wz3e/baekQrFcE7IqUjaUMU40llYS3POzlgmlZb6YZfU2coxabghkEutmH466awgUFsM9e9Lx2PYP8cTl7aX2Ne93tM9fQGr9rsyuQAAAA==
    creationTimestamp: "2027-01-02T01:41:14Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "1634"
    uid: a91664a3-53c2-4a1e-8e87-3ddb085230f0
  spec:
    holderIdentity: vm pid 24921 1a3278e6-4469 942b1de3
    leaseDurationSeconds: 20
    renewTime: "2027-01-02T01:41:18.419028Z"
kind: List
metadata:
  resourceVersion: ""
