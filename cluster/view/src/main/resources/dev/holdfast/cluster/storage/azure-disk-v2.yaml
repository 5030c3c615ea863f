# Azure Disk v2: its AzVolumeAttachments are attachments, warm or not, and no copies of data: the data lies in the zone
# that the PersistentVolume's affinity names. Only what it says about nodes counts.
name: azure-disk-v2
drivers: [disk2.csi.azure.com]
join: {by: VolumeHandle, pattern: "([^/]+)$"}
nodes:
  resource: {group: disk.csi.azure.com, version: v1beta2, plural: azdrivernodes, kind: AzDriverNode, namespaced: true}
  node: spec.nodeName
  down: [{path: status.readyForVolumeAllocation, in: ["false"]}]
  heartbeat: {path: status.lastHeartbeatTime, within: PT2M}
