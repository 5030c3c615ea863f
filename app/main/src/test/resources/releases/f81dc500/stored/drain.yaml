apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      holdfast.dev/drain: '{"work":"a5f43af7-7c37","phase":"Running","at":"2027-01-03T04:20:54.333534053Z","cordoned":true,"tried":true,"before":{"uid":"8125976a-6a0f-4f59-9d4c-5eb55d27f4a0","boot":"","readySince":"2027-01-03T04:15:00Z"}}'
      holdfast.dev/drained-members: default/cassandra-4,default/postgres-1
      holdfast.dev/drained-until: "2027-01-03T04:50:54Z"
      node.alpha.kubernetes.io/ttl: "0"
    creationTimestamp: "2027-01-03T04:15:00Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: a-2
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: a-2
    resourceVersion: "3341"
    uid: 8125976a-6a0f-4f59-9d4c-5eb55d27f4a0
  spec:
    taints:
    - effect: NoSchedule
      key: node.kubernetes.io/unschedulable
      timeAdded: "2027-01-03T04:20:43Z"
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
    - lastHeartbeatTime: "2027-01-03T04:15:01Z"
      lastTransitionTime: "2027-01-03T04:15:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    - lastHeartbeatTime: "2027-01-03T04:15:01Z"
      lastTransitionTime: "2027-01-03T04:15:00Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-03T04:15:01Z"
      lastTransitionTime: "2027-01-03T04:15:00Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-03T04:15:01Z"
      lastTransitionTime: "2027-01-03T04:15:00Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-03T04:15:01Z"
      lastTransitionTime: "2027-01-03T04:15:00Z"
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
      holdfast.dev/drain: H4sIAAAAAAAA/5XRzW7CMAwA4FdBPpMtP/1Z8xw7DXFw2xSqpQlKytCGePc5SEMtINCOcT7bsr06Qtg70FB1XJVlVTGV1xksAUcKSi5LxgXj6p1nWnKdqRdRVLkqikJ8kHLmYOKtFLnmKv0f8MuAXgEyCesl1KbzIQWOsPO2b74pszUd7u342mCM6NqAlBa8JQWDGWoTIgV2FhsTQR/hwhhPT+fbJBtWkmr9gL2LqWED69NygsUE1yyf4/oKywlOqTOMV1jNKmePK2ezyvJx5Xw2YHE7IOkRP407vyc9aNMWN2ldJOLWh7FDa8/rsz6ahVj8eEdVOVW4c4mdj+MmmPj4EH/q6g5v9+5wseL5/Bcrny12Ov6kwz+mJ9r1ro9b04ImFc1p/Quqf4IFEgMAAA==
      holdfast.dev/wiped: H4sIAAAAAAAA/52QTQ6EIAyF79I1JPyIWK5iXCBgYoYRM4Ib490HJ2YWs5xdm76+97X9AUvyAQyMVAIBm8FwjR0qxpgmMFr3AJNfJRBwaZ3DBqY/YE+xPK+tdXdUyuBbJSTVrh1p0zCkVqGkk9aCaY/KeVetZ1+tlUDeSuw4gWmOMfg7rkEtBIGYnI1gJhu3GuhL+NZLyrO75J/+HOo0lTFPJf4NdB9uKb/pKFdcqAYR9Q9e/QbHcziHNxQ/XqgwAQAA
    creationTimestamp: "2027-01-03T04:19:58Z"
    name: holdfast-drain
    namespace: kube-system
    resourceVersion: "3338"
    uid: 447e62df-d74c-4ccc-89f7-e3be11766a5b
  spec:
    holderIdentity: vm pid 17695 9f037799-35b4 0113a6ff
    leaseDurationSeconds: 20
    renewTime: "2027-01-03T04:20:54.154144Z"
kind: List
metadata:
  resourceVersion: ""
