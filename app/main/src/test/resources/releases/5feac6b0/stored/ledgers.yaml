apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798253897
      node: a-2
      uid: 66dbb290-6a59-4bc1-9a5f-6c34d981b93d
    cassandra-1:
      evictedAt: 0
      letAt: 1798253897
      node: b-4
      uid: 791ac375-3b67-47e6-a16d-805e0df0c5cc
    cassandra-2:
      evictedAt: 0
      letAt: 1798253897
      node: c-6
      uid: 4a2d5ce0-8a83-4f08-9a64-7f96330403a9
    cassandra-3:
      evictedAt: 0
      letAt: 1798253903
      node: b-3
      uid: bb61dfd4-3b66-45fa-9e88-b31038e4d32f
    cassandra-4:
      evictedAt: 0
      letAt: 1798253932
      node: c-8
      uid: 57790762-10f9-4b7b-8b79-68cc565b849f
    cassandra-5:
      evictedAt: 0
      letAt: 1798253897
      node: c-7
      uid: bf352b3a-5e3f-4d65-b6d6-466e60085454
  metadata:
    creationTimestamp: "2026-12-26T02:58:17Z"
    generation: 10
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 2c9d3551-a650-43ae-9b1d-4e4c2e2e890f
    resourceVersion: "932"
    uid: 8b5e627b-dd79-42fd-a608-8abe1993e395
- apiVersion: holdfast.dev/v1alpha1
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798253897
      node: c-8
      uid: 006111fd-5f6e-4761-9605-95e59e1266ec
    postgres-1:
      evictedAt: 0
      letAt: 1798253898
      node: b-3
      uid: 5f8b268f-ce0a-4348-9c7e-ca3595aeb6c9
    postgres-2:
      evictedAt: 0
      letAt: 1798253932
      node: a-2
      uid: 59bea436-7c49-4ac2-a471-4369ba1672d7
  metadata:
    creationTimestamp: "2026-12-26T02:58:17Z"
    generation: 5
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: d760e1df-1fb6-4db7-a702-64b4ba87b5d7
    resourceVersion: "919"
    uid: 64f38466-399a-4efc-bace-00530f5e8a08
kind: List
metadata:
  resourceVersion: ""
