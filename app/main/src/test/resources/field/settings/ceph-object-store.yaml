apiVersion: v1
kind: List
items:
- {apiVersion: ceph.rook.io/v1, kind: CephObjectStore, metadata: {name: s3, namespace: rook-ceph}, spec: {metadataPool: {failureDomain: zone, replicated: {size: 3}, erasureCoded: {dataChunks: 0, codingChunks: 0}}, dataPool: {failureDomain: osd, replicated: {size: 3}, erasureCoded: {dataChunks: 0, codingChunks: 0}}}}
