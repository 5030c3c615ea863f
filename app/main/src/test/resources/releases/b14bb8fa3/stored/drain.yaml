apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"d20e1ce9-ede3","phase":"Running","at":"2027-01-09T20:21:43.943624291Z","cordoned":true,"tried":true,"before":{"uid":"70a17d67-effe-4c39-9fda-871656300bdd","boot":"","readySince":"2027-01-09T20:17:39Z"}}'
      holdfast.dev/drained-members: default/postgres-1
      holdfast.dev/drained-until: "2027-01-09T20:51:43Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-09T20:17:39Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: c-8
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: c
    name: c-8
    resourceVersion: "2708"
    uid: 70a17d67-effe-4c39-9fda-871656300bdd
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-09T20:21:41Z"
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
    - lastHeartbeatTime: "2027-01-09T20:17:39Z"
      lastTransitionTime: "2027-01-09T20:17:39Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-09T20:17:39Z"
      lastTransitionTime: "2027-01-09T20:17:39Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T20:17:39Z"
      lastTransitionTime: "2027-01-09T20:17:39Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T20:17:39Z"
      lastTransitionTime: "2027-01-09T20:17:39Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T20:17:39Z"
      lastTransitionTime: "2027-01-09T20:17:39Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/2XPwW7DIAwG4FepfA4bUNYuPMdOq3IgxLTRCERAV21V3n2mOyzRjv79GZvTHdI1gIYBxQtXh5Yp6yw0YAqFkssj44Lx9k1yLYVW/KkViov9Qal3UgFvmP9LcdT7tvZv5hNBn8CyV+ga6NHFVIM7zNGP9uux2JmrL89zzOWcMNNUip4QTDj1mGowe2Opo+vYr2K8ViEOFRomCQ1xMmPIdZ2Bbmn+rFjZesnG2q2VK9sztbU9WcLFfGCo9WoD/c6bc72RQL7EVJzx/nGzjxl3YvcdAz3Kl4WoG8OYLziAJpVx6X4AetZ4o4gBAAA=
      holdfast.dev/wiped: H4sIAAAAAAAA/4uuVsrLT0lVslJK1rVQ0lFKLFGyMjS3tDQ1MjM0MNFRSkpMzlaySkvMKU7VUUrOL8hMLVayio6tjQUAiOHfojkAAAA=
    creationTimestamp: "2027-01-09T20:21:40Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "2711"
    uid: a014c1f0-f6d5-44d8-8dc9-f40bfc508728
  spec:
    holderIdentity: vm pid 25754 de150469-4cfc 591119fd
    leaseDurationSeconds: 20
    renewTime: "2027-01-09T20:21:44.156628Z"
kind: List
metadata:
  resourceVersion: ""
