apiVersion: v1
items:
- apiVersion: longhorn.io/v1beta2
  kind: Node
  metadata:
    annotations:
      holdfast.dev/scheduling-off: "true"
    creationTimestamp: "2027-01-09T20:17:45Z"
    generation: 2
    name: b-3
    namespace: longhorn-system
    resourceVersion: "2373"
    uid: e5643bdb-1e15-4beb-8c23-8236e83ad0ba
  spec:
    allowScheduling: false
    disks:
      default-disk:
        allowScheduling: true
        path: /var/lib/longhorn
    evictionRequested: false
  status:
    conditions:
    - reason: ""
      status: "True"
      type: Ready
    diskStatus:
      default-disk:
        conditions:
        - reason: ""
          status: "True"
          type: Ready
        diskUUID: b-3-disk-0
kind: List
metadata:
  resourceVersion: ""
