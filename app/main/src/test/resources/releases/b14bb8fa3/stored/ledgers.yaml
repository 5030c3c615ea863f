apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1799525954
      node: b-3
      pod: cassandra-0
      uid: aed0f9ff-6ac4-46dd-a57e-00588c78c98b
      version: "1089"
      volume: ""
    data-cassandra-1:
      letAt: 1799525951
      node: c-6
      pod: cassandra-1
      uid: 8c7a0627-8499-4a07-9e3f-6a96c20351b3
      version: "1134"
      volume: ""
    data-cassandra-2:
      letAt: 1799525954
      node: a-1
      pod: cassandra-2
      uid: e3b07917-2c73-44a3-9666-7109231d1ef4
      version: "1136"
      volume: ""
    data-cassandra-3:
      letAt: 1799525954
      node: c-7
      pod: cassandra-3
      uid: 78c2ca41-c5cc-4d55-acdb-88d7618a6ea1
      version: "1155"
      volume: ""
    data-cassandra-4:
      letAt: 1799525953
      node: a-2
      pod: cassandra-4
      uid: b186fb49-6ea6-479b-9264-82fc94237e02
      version: "1153"
      volume: ""
    data-cassandra-5:
      letAt: 1799525954
      node: a-0
      pod: cassandra-5
      uid: a399ad6a-3991-4ebc-9fc9-112489544782
      version: "1154"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1799525962
      node: b-3
      uid: 03e34a4b-f0e6-4c7c-b57a-ac750e81d4bf
    cassandra-1:
      evictedAt: 0
      letAt: 1799525962
      node: c-6
      uid: f4e41e2b-9f89-415c-8d7d-155790f58a26
    cassandra-2:
      evictedAt: 0
      letAt: 1799525963
      node: a-1
      uid: c7a0b502-d462-48b0-8a26-d3273aa24b38
    cassandra-3:
      evictedAt: 0
      letAt: 1799525962
      node: c-7
      uid: d7dff118-9ea2-44c9-b540-9bb171484466
    cassandra-4:
      evictedAt: 0
      letAt: 1799525960
      node: a-2
      uid: a1bc41b8-940b-4da8-beda-6ad5c997a886
    cassandra-5:
      evictedAt: 0
      letAt: 1799525965
      node: a-0
      uid: 6ac973b6-619a-4655-82e0-67b67e27e2e2
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1396"
    creationTimestamp: "2027-01-09T20:19:13Z"
    generation: 10
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 20c1f284-206d-4059-b921-f2d02bc8cc38
    resourceVersion: "1417"
    uid: 3f23652c-ba07-4b00-b873-69cc5857b140
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1799525953
      node: a-2
      pod: postgres-0
      uid: 17da04c9-bbe4-4677-a8c0-48228bb82364
      version: "1087"
      volume: ""
    data-postgres-1:
      letAt: 1799525966
      node: c-8
      pod: postgres-1
      uid: 84b57305-22c3-427a-9ccc-97f1953967bb
      version: "1382"
      volume: ""
    data-postgres-2:
      letAt: 1799525970
      node: b-4
      pod: postgres-2
      uid: 83aa1b6f-a685-4d45-8d5b-74c6e5bb4c5c
      version: "1481"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1799525960
      node: a-2
      uid: 5f737f2c-0e90-4238-ae3e-085ef13c43e2
    postgres-1:
      evictedAt: 0
      letAt: 1799525969
      node: c-8
      uid: 4c08c86b-eb07-490d-9562-e472f7ab0652
    postgres-2:
      evictedAt: 0
      letAt: 1799525974
      node: b-4
      uid: d6932e4f-e92a-48f4-98a8-6b90b5d713e1
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1491"
    creationTimestamp: "2027-01-09T20:19:13Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: 0f31b7f0-bc89-40f5-9afe-79c668edd7ab
    resourceVersion: "1528"
    uid: d45f359f-bbe3-46e3-9ac3-01e6d8443394
kind: List
metadata:
  resourceVersion: ""
