apiVersion: v1
items:
- apiVersion: longhorn.io/v1beta2
  kind: Node
  metadata:
    annotations:
      holdfast.dev/scheduling-off: "true"
    creationTimestamp: "2027-01-04T23:22:27Z"
    generation: 2
    name: a-0
    namespace: longhorn-system
    resourceVersion: "3646"
    uid: 25125408-431b-43a8-8d04-51ac82200311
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
        diskUUID: a-0-disk-0
kind: List
metadata:
  resourceVersion: ""
