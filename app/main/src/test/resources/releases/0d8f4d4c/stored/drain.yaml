apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"
      holdfast.dev/drain: '{"work":"ae6e0d52-4419","phase":"Running","at":"2026-12-30T09:21:21.108313249Z","cordoned":true,"tried":true,"before":{"uid":"afb0847d-3be8-4960-a7cd-62028db75c48","boot":"","readySince":"2026-12-30T09:19:37Z"}}'
      holdfast.dev/drain-added: karpenter.sh/do-not-disrupt,cluster-autoscaler.kubernetes.io/scale-down-disabled
      karpenter.sh/do-not-disrupt: "true"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-30T09:19:37Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-0
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-0
    resourceVersion: "1387"
    uid: afb0847d-3be8-4960-a7cd-62028db75c48
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2026-12-30T09:21:15Z"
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
    - lastHeartbeatTime: "2026-12-30T09:19:37Z"
      lastTransitionTime: "2026-12-30T09:19:37Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2026-12-30T09:19:37Z"
      lastTransitionTime: "2026-12-30T09:19:37Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-30T09:19:37Z"
      lastTransitionTime: "2026-12-30T09:19:37Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-30T09:19:37Z"
      lastTransitionTime: "2026-12-30T09:19:37Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-30T09:19:37Z"
      lastTransitionTime: "2026-12-30T09:19:37Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/5WR3W4CIRBGX6WZa2n5WV3lOXpV4wXLzuqmCAbWmtb47h1Malg1mt6QAIczzDfLI8S9Bw1olbL1zLIZxxomYAY6lFzOmJBM8Xe+0FJoUb3WshK8qufqgyiPB0y3pFhotcj3B/OFoJdgGM9OJs6rhNUEGuxCzJdH2AXX22+ytNiZvRverEnJ+DYawmNwRMEWtw3GRAc7Zywm0Ee4YGSnrQ9tJi3L/2/D1vQ+5eIWVqdJAYsCblg1hpsrWBZw3o1gcwWrkXn62FyNzOKxeToyq1sz0YP5RH9uuPj9uCLl7sw6h0d82oQ4dMa5c5guJHwRLz/BUw1Ovjtz2YU0rCOmx2P5o66mMr83lQsrnjVYsPJZcmUYxat/dE9o1/s+bbAFTVTC0+oXGNNLPSwDAAA=
    creationTimestamp: "2026-12-30T09:21:13Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "1391"
    uid: 37fb023b-ca6a-41d3-88d2-f1aade320d37
  spec:
    holderIdentity: vm pid 26811 ec33c76c-60e7 dc2b8e6f
    leaseDurationSeconds: 20
    renewTime: "2026-12-30T09:21:21.513380Z"
kind: List
metadata:
  resourceVersion: ""
