apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1799104975
      node: c-7
      pod: cassandra-0
      uid: dae5a535-b018-40db-b564-661774beff4e
      version: "750"
      volume: ""
    data-cassandra-1:
      letAt: 1799104977
      node: b-4
      pod: cassandra-1
      uid: 14e4e64a-4ce2-42f6-ad69-ad59cf0673c3
      version: "758"
      volume: ""
    data-cassandra-2:
      letAt: 1799104975
      node: a-2
      pod: cassandra-2
      uid: d4996b5d-097d-497a-8977-85988a23e1d4
      version: "759"
      volume: ""
    data-cassandra-3:
      letAt: 1799104975
      node: c-8
      pod: cassandra-3
      uid: f9116c09-2112-4f2c-9f43-e0e58be1da57
      version: "771"
      volume: ""
    data-cassandra-4:
      letAt: 1799104975
      node: a-1
      pod: cassandra-4
      uid: 83e331db-2201-4da4-aa24-ff8ad4656f37
      version: "769"
      volume: ""
    data-cassandra-5:
      letAt: 1799104975
      node: b-5
      pod: cassandra-5
      uid: 89575fce-edb2-41c2-89ff-a0a59bfac132
      version: "770"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1799104978
      node: c-7
      uid: dd0e3c2c-342a-4903-a298-347924ba2147
    cassandra-1:
      evictedAt: 0
      letAt: 1799104980
      node: b-4
      uid: 438903d7-e179-4377-ba17-66c3b109bf70
    cassandra-2:
      evictedAt: 0
      letAt: 1799104979
      node: a-2
      uid: 68754b6b-4900-4d21-be7c-c66027f13d3c
    cassandra-3:
      evictedAt: 0
      letAt: 1799104979
      node: c-8
      uid: e78fc1f4-4fe1-4a48-8518-1ed5b9d13adc
    cassandra-4:
      evictedAt: 0
      letAt: 1799104978
      node: a-1
      uid: b5ca02c8-69c7-40ab-a25f-c960348a32c5
    cassandra-5:
      evictedAt: 0
      letAt: 1799104978
      node: b-5
      uid: e6fe3dae-39d4-43f2-9b35-b124cbbf2ae6
  metadata:
    annotations:
      holdfast.dev/replaces-version: "924"
    creationTimestamp: "2027-01-04T23:22:55Z"
    generation: 11
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 4675483a-1e18-4bc2-8e7e-05e2c3a95b81
    resourceVersion: "958"
    uid: 51d7f905-0b66-4eb4-a37e-c6e26a45811a
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1799104975
      node: c-8
      pod: postgres-0
      uid: 02e2eed8-54ce-4943-a916-dc9f254732d5
      version: "747"
      volume: ""
    data-postgres-1:
      letAt: 1799104979
      node: a-2
      pod: postgres-1
      uid: 0c8fca62-28a6-41e8-b2c8-f67d8ecf8eaa
      version: "911"
      volume: ""
    data-postgres-2:
      letAt: 1799104982
      node: b-4
      pod: postgres-2
      uid: 12cdac94-a0d1-4393-96dc-8551af083975
      version: "984"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1799104978
      node: c-8
      uid: 0f4e6889-2f06-4aac-9872-66247813edce
    postgres-1:
      evictedAt: 0
      letAt: 1799104982
      node: a-2
      uid: e38b12f9-01bc-4a8d-8523-b5679935dab6
    postgres-2:
      evictedAt: 0
      letAt: 1799104985
      node: b-4
      uid: 8f6338df-9b4b-4fc9-ba80-1475553a9348
  metadata:
    annotations:
      holdfast.dev/replaces-version: "992"
    creationTimestamp: "2027-01-04T23:22:55Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: a4a88159-ec1d-40d2-aac7-e887875bbe0e
    resourceVersion: "1026"
    uid: 9150f17d-7b81-40c4-8995-ea26c31326b0
kind: List
metadata:
  resourceVersion: ""
