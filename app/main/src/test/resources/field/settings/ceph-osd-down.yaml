apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: rook-ceph-osd-9-x, namespace: rook-ceph, labels: {app: rook-ceph-osd, rook_cluster: rook-ceph, topology-location-host: a1, topology-location-zone: a, device-class: hdd}, ownerReferences: [{kind: ReplicaSet, name: rook-ceph-osd-9, controller: true}]}, spec: {nodeName: a1, nodeSelector: {kubernetes.io/hostname: a1}, containers: [{name: main, image: registry.example/main}], volumes: [{name: data, hostPath: {path: /var/lib/rook}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}}
