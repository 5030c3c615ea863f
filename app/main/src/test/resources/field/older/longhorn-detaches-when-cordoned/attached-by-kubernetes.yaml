apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-pv-1-n1}
spec:
  attacher: driver.longhorn.io
  nodeName: n1
  source: {persistentVolumeName: pv-1}
status: {attached: true}
