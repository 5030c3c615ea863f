apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"ae6e0d52-4419","phase":"Running","at":"2026-12-27T04:17:36.595575996Z","cordoned":true,"tried":true,"before":{"uid":"3387417e-08ca-4b96-8fbd-857db3becb38","boot":"","readySince":"2026-12-27T04:16:24Z"}}'
      holdfast.dev/drained-members: default/cassandra-2,default/postgres-2
      holdfast.dev/drained-until: "2026-12-27T04:18:36Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2026-12-27T04:16:24Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-0
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-0
    resourceVersion: "1188"
    uid: 3387417e-08ca-4b96-8fbd-857db3becb38
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2026-12-27T04:17:35Z"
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
    - lastHeartbeatTime: "2026-12-27T04:16:24Z"
      lastTransitionTime: "2026-12-27T04:16:24Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2026-12-27T04:16:24Z"
      lastTransitionTime: "2026-12-27T04:16:24Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-27T04:16:24Z"
      lastTransitionTime: "2026-12-27T04:16:24Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-27T04:16:24Z"
      lastTransitionTime: "2026-12-27T04:16:24Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-27T04:16:24Z"
      lastTransitionTime: "2026-12-27T04:16:24Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/5XRzU7DMAwH8FdBPi/QpF8jz8GJaQc3dbeKLJmSjgmmvTvuEFM6qiEulZL86vxjr04QDg40kMlzU1dGVBnVsAAceFNlqhJSCVW/ZIWWtc7LRymLKs+el8UrK0dHijOy0qocz4/4TqBXgCIbawp5+SpYL6Chzofx8AR7b3vzwVVa6vBghyeDMaJrAzIP3rKCHe0aCpE39hYNRdAnuDKuzkvn21E2omDV+h32Lo6XN7A+LxIsE2xEPcXmBqsEf78iwXiD8wlW93ExyVzez1xOMi9/Z2Y94Bu5yzpJP43Hfbe4GZvHPm59GDq09tJM6yM9yIdP7/iOjOvNzGXv47AJFO+P5UfdTGX2hVc7HUo1N5Sr/XMmaTOSv/7xeqZd7/q4pRY0q0jn9ReNf9UYLAMAAA==
    creationTimestamp: "2026-12-27T04:17:34Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "1107"
    uid: 269541ca-2571-4d9d-9977-f66586387dc9
  spec:
    holderIdentity: vm pid 6385 ec33c76c-60e7 4b5bd8a4
    leaseDurationSeconds: 20
    renewTime: "2026-12-27T04:17:35.133593Z"
kind: List
metadata:
  resourceVersion: ""
