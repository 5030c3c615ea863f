apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      holdfast.dev/drain: '{"work":"ae6e0d52-4419","phase":"Running","at":"2026-12-31T17:18:12.579131618Z","cordoned":true,"tried":true,"before":{"uid":"e376ab49-1053-445f-87b1-4510d66349c1","boot":"","readySince":"2026-12-31T17:16:50Z"}}'
      holdfast.dev/drain-added: karpenter.sh/do-not-disrupt,cluster-autoscaler.kubernetes.io/scale-down-disabled
      holdfast.dev/drained-members: default/cassandra-5,default/postgres-0
      holdfast.dev/drained-until: "2026-12-31T17:48:12Z"
      karpenter.sh/do-not-disrupt: "true"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-31T17:16:50Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-0
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-0
    resourceVersion: "1379"
    uid: e376ab49-1053-445f-87b1-4510d66349c1
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2026-12-31T17:18:09Z"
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
    - lastHeartbeatTime: "2026-12-31T17:16:50Z"
      lastTransitionTime: "2026-12-31T17:16:50Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2026-12-31T17:16:50Z"
      lastTransitionTime: "2026-12-31T17:16:50Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-31T17:16:50Z"
      lastTransitionTime: "2026-12-31T17:16:50Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-31T17:16:50Z"
      lastTransitionTime: "2026-12-31T17:16:50Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-31T17:16:50Z"
      lastTransitionTime: "2026-12-31T17:16:50Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/52S0Y7CIBBFf8XMc7tCq63yHfu0xgdKp9qIYKCu2TX++w6adak2NdkXEuDM5c4dVmdwRwMCUOW5KguVFgxLSEB2dJixrEh5lub8nZeCLwRbvrEZZwUv+eKDKIMn9ANkIeY83J/kJ4JYgUxZ0Ez5dc1gnUCFjXXh8gwHq1v1RSo1NvKou6mS3ktTO0m4s5oo2OO+Qufp4KClQg/iDHeM1GlrbB1IaoGo2u5la3x4XMH6kkQwj+CbpQiWD3AWwVU668PVA5z34HwcnvU8l+Oe5z3P7Nkz0Z3cobkWR632RSh3LTchPOL91rqukVpfw9TW44RPvq2hNxjpDczlYH23cejHx/JL9aYyaDr5Y3kvjcVQGnc2exVzHEbk5p/dn9pdOw3LeNuBeP0RI2uv7dyEWPJkj0qb1rR+izUIqvJ4Wf8AHreaRcsDAAA=
    creationTimestamp: "2026-12-31T17:18:08Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "1376"
    uid: 1ca02f5e-c7c4-49d3-a337-2d2e0917e0d2
  spec:
    holderIdentity: vm pid 12164 ec33c76c-60e7 317eb253
    leaseDurationSeconds: 20
    renewTime: "2026-12-31T17:18:12.508739Z"
kind: List
metadata:
  resourceVersion: ""
