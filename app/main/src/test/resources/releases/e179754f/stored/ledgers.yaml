apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798854015
      node: b-4
      pod: cassandra-0
      uid: 28965904-8ce5-4167-9165-8ab8f45f43d7
      version: "899"
      volume: ""
    data-cassandra-1:
      letAt: 1798854015
      node: c-6
      pod: cassandra-1
      uid: b2ef8bd2-9c5e-4e88-9e44-662c5ae0381c
      version: "907"
      volume: ""
    data-cassandra-2:
      letAt: 1798854016
      node: a-2
      pod: cassandra-2
      uid: 857e8f06-8e06-4f61-93f0-3a31c8a445ad
      version: "906"
      volume: ""
    data-cassandra-3:
      letAt: 1798854017
      node: c-8
      pod: cassandra-3
      uid: e291ff2b-fffa-4d88-8e76-2e9315f62a7c
      version: "921"
      volume: ""
    data-cassandra-4:
      letAt: 1798854016
      node: a-0
      pod: cassandra-4
      uid: 6b27e725-d684-4a82-80a4-7593dbf28a8e
      version: "920"
      volume: ""
    data-cassandra-5:
      letAt: 1798854017
      node: b-5
      pod: cassandra-5
      uid: 727ca522-dd29-4be8-9f9c-6a1ceeb462ac
      version: "922"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798854019
      node: b-4
      uid: 10a3d66e-ff71-4494-b9fe-309d0687c5f9
    cassandra-1:
      evictedAt: 0
      letAt: 1798854019
      node: c-6
      uid: 4e4d2e94-cfd9-4933-aa9e-89112f04f4c3
    cassandra-2:
      evictedAt: 0
      letAt: 1798854019
      node: a-2
      uid: f246c143-ad19-4ee0-b643-26c6a89e8bb4
    cassandra-3:
      evictedAt: 0
      letAt: 1798854020
      node: c-8
      uid: e603141f-51fe-4d29-bc3e-7ceffba9290f
    cassandra-4:
      evictedAt: 0
      letAt: 1798854019
      node: a-0
      uid: 3f8a7c32-4db2-4570-af3a-b03fdc07d38a
    cassandra-5:
      evictedAt: 0
      letAt: 1798854021
      node: b-5
      uid: ef9654ac-e7fe-46ec-ba3c-4b57383f5f57
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1123"
    creationTimestamp: "2027-01-02T01:40:15Z"
    generation: 12
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: e573a0a2-f24c-404c-ad88-c7665291f481
    resourceVersion: "1129"
    uid: ea551153-be30-4719-99c7-109deea65c3a
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798854015
      node: a-0
      pod: postgres-0
      uid: 10639f76-1f51-4aec-a7de-c5143fbd5328
      version: "897"
      volume: ""
    data-postgres-1:
      letAt: 1798854019
      node: c-8
      pod: postgres-1
      uid: 16117849-f188-40db-9614-1a720efc88e2
      version: "1071"
      volume: ""
    data-postgres-2:
      letAt: 1798854023
      node: b-5
      pod: postgres-2
      uid: 17835f31-165b-4a08-ac85-c92203ac0ac3
      version: "1164"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798854019
      node: a-0
      uid: d718f7c9-3cd4-467b-91a8-8b593e998363
    postgres-1:
      evictedAt: 0
      letAt: 1798854022
      node: c-8
      uid: 18d7bc0a-aa2a-4914-a45d-883d918acd3d
    postgres-2:
      evictedAt: 0
      letAt: 1798854026
      node: b-5
      uid: a30567f5-7c86-4985-b39f-57e2717593c5
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1173"
    creationTimestamp: "2027-01-02T01:40:15Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: 0e91fa77-bbcd-4d74-af66-375238ce29ed
    resourceVersion: "1207"
    uid: 543ba528-4b59-418e-b52e-439f08bf695f
kind: List
metadata:
  resourceVersion: ""
