apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798622438
      node: c-7
      pod: cassandra-0
      uid: c49db88e-4b56-497a-99c8-c4abbc22cea4
      version: "780"
      volume: ""
    data-cassandra-1:
      letAt: 1798622439
      node: b-4
      pod: cassandra-1
      uid: 89e23b5f-62bc-4562-a22b-ac18e9aa3d1c
      version: "791"
      volume: ""
    data-cassandra-2:
      letAt: 1798622439
      node: a-2
      pod: cassandra-2
      uid: e3be9cc4-d432-423f-b346-90ea9fa85747
      version: "789"
      volume: ""
    data-cassandra-3:
      letAt: 1798622441
      node: b-5
      pod: cassandra-3
      uid: cf4f11d8-a140-4ed2-b90d-8d42c5ab26e0
      version: "809"
      volume: ""
    data-cassandra-4:
      letAt: 1798622441
      node: a-1
      pod: cassandra-4
      uid: 5c6578df-34d4-4520-9b7b-25ae87294da5
      version: "806"
      volume: ""
    data-cassandra-5:
      letAt: 1798622440
      node: b-3
      pod: cassandra-5
      uid: 59591495-5b23-4f27-9444-2fa09f91932d
      version: "807"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798622445
      node: c-7
      uid: 6fd8b841-22be-436b-8516-5891ca028aa3
    cassandra-1:
      evictedAt: 0
      letAt: 1798622447
      node: b-4
      uid: 709397c3-2c4a-43d1-b434-b783d5172ad7
    cassandra-2:
      evictedAt: 0
      letAt: 1798622444
      node: a-2
      uid: 9c0b7f77-c926-4f6f-9937-d636b5ee37cf
    cassandra-3:
      evictedAt: 0
      letAt: 1798622446
      node: b-5
      uid: ae258722-b499-4383-a0a6-d513588a8c82
    cassandra-4:
      evictedAt: 0
      letAt: 1798622448
      node: a-1
      uid: 45f4e82d-bcbd-4e89-824d-c404bf81f530
    cassandra-5:
      evictedAt: 0
      letAt: 1798622446
      node: b-3
      uid: f4523bba-5a48-4e27-9406-cf31c8ac557d
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1031"
    creationTimestamp: "2026-12-30T09:20:39Z"
    generation: 10
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 3ce70f29-3481-4eeb-af0d-dd7d4314c6f7
    resourceVersion: "1040"
    uid: b3de36e7-b4c1-429c-aeeb-6b21eb073f21
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798622438
      node: c-8
      pod: postgres-0
      uid: 3efb5062-4a5b-4305-8db8-3e0744a12b98
      version: "781"
      volume: ""
    data-postgres-1:
      letAt: 1798622446
      node: b-3
      pod: postgres-1
      uid: 0c02746e-1b37-450f-a7c3-1c42256a4f2d
      version: "960"
      volume: ""
    data-postgres-2:
      letAt: 1798622450
      node: a-1
      pod: postgres-2
      uid: 528ea764-9f2c-44a8-89c2-b6f5c02a2658
      version: "1065"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798622443
      node: c-8
      uid: f3ca4e56-fe9e-4702-be73-b07327f5bd37
    postgres-1:
      evictedAt: 0
      letAt: 1798622450
      node: b-3
      uid: 3b6aced4-0e6d-4895-9526-3d2f0e665ac0
    postgres-2:
      evictedAt: 0
      letAt: 1798622453
      node: a-1
      uid: 8be064bd-ef4a-4b3e-983c-b248092881e1
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1078"
    creationTimestamp: "2026-12-30T09:20:39Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: 830d35b2-cd84-4bda-9795-015f36f25cbd
    resourceVersion: "1112"
    uid: ce28aac5-ee1d-463c-8151-6a254190e8f7
kind: List
metadata:
  resourceVersion: ""
