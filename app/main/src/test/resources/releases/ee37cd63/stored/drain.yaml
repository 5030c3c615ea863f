apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"5484274d-b8e8","phase":"Running","at":"2027-01-04T23:29:05.969527574Z","cordoned":true,"tried":true,"before":{"uid":"f203a997-3c55-453f-89c6-23141f721794","boot":"","readySince":"2027-01-04T23:22:25Z"}}'
      holdfast.dev/drained-members: default/cassandra-5
      holdfast.dev/drained-until: "2027-01-04T23:59:05Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-04T23:22:25Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: b-5
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: b
    name: b-5
    resourceVersion: "3747"
    uid: f203a997-3c55-453f-89c6-23141f721794
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-04T23:29:05Z"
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
    - lastHeartbeatTime: "2027-01-04T23:22:25Z"
      lastTransitionTime: "2027-01-04T23:22:25Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-04T23:22:25Z"
      lastTransitionTime: "2027-01-04T23:22:25Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-04T23:22:25Z"
      lastTransitionTime: "2027-01-04T23:22:25Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-04T23:22:25Z"
      lastTransitionTime: "2027-01-04T23:22:25Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-04T23:22:25Z"
      lastTransitionTime: "2027-01-04T23:22:25Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/33QzW6DMAwH8FepfG42CKSMPMdOqzjkw6xoIakSumpDvPucHiboph7j/Gz/5eMM8eJBgja8rw7mwLjlNexBTVTkBW9YUbKifuWV5K0sxBNvRd00bdm8kfJ4xfSP5JKL/H9VnwjyCJoJ6PagsQ8xF2Y4BzeYL+q02KuLm56NSkl5GxW1xeBIwYijxpiocHbKYAI5wy9jRX76YLM0rCFlw6gGn/JCA92yX+FyhTWrt1jfYb7C+bXB6g5Xmxgvj2PUm8nl48lik1n8zUx6Uh/ob5tWbXRpp97zuUikU4hTr5y7nc+FhLty9x08TS2WhWg/+CGd0IIklXDpfgDsa5bEFAIAAA==
      holdfast.dev/wiped: H4sIAAAAAAAA/4uuVsrLT0lVslJK0jVV0lFKLFGyMjS3tDQ0MDU2MdVRSkpMzlaySkvMKU7VUUrOL8hMLVayio6tjQUAgxYgSTkAAAA=
    creationTimestamp: "2027-01-04T23:29:05Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "3748"
    uid: c78940ef-5ce7-4155-9954-e74a86f9f24a
  spec:
    holderIdentity: vm pid 25910 bc2f36c6-2d24 d2ee587c
    leaseDurationSeconds: 20
    renewTime: "2027-01-04T23:29:05.988868Z"
kind: List
metadata:
  resourceVersion: ""
