apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798345011
      node: b-4
      pod: cassandra-0
      uid: 94d708f5-71b4-4001-b244-96d00da45bd6
      version: "573"
      volume: ""
    data-cassandra-1:
      letAt: 1798345012
      node: c-7
      pod: cassandra-1
      uid: 87016000-6b10-4b4c-848b-7ad0fb5f19ba
      version: "583"
      volume: ""
    data-cassandra-2:
      letAt: 1798345012
      node: a-0
      pod: cassandra-2
      uid: 44e95ca5-456b-4ba4-af6d-ac8d12490cc3
      version: "584"
      volume: ""
    data-cassandra-3:
      letAt: 1798345012
      node: a-2
      pod: cassandra-3
      uid: 9d40ceaa-36e2-474b-8987-68303f6f19bb
      version: "599"
      volume: ""
    data-cassandra-4:
      letAt: 1798345012
      node: b-5
      pod: cassandra-4
      uid: 6ee1747c-27ee-4516-9450-6b39ce955587
      version: "601"
      volume: ""
    data-cassandra-5:
      letAt: 1798345012
      node: c-8
      pod: cassandra-5
      uid: 5c34b71d-d517-430f-b61b-a5a1d684d10a
      version: "598"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798345015
      node: b-4
      uid: 26ced2f7-fa5f-4c1e-913d-9c68d97ce9af
    cassandra-1:
      evictedAt: 0
      letAt: 1798345015
      node: c-7
      uid: 5079e4f0-0ec3-4324-8acc-f8d6aedf8fe4
    cassandra-2:
      evictedAt: 0
      letAt: 1798345015
      node: a-0
      uid: fa17087a-aa96-437e-a130-e43dd8257471
    cassandra-3:
      evictedAt: 0
      letAt: 1798345015
      node: a-2
      uid: 43182fd2-dd13-42f1-bbf7-9d8ae25d2ca7
    cassandra-4:
      evictedAt: 0
      letAt: 1798345015
      node: b-5
      uid: 7cda28ab-d151-4c73-8087-4bc30d1a1d50
    cassandra-5:
      evictedAt: 0
      letAt: 1798345015
      node: c-8
      uid: 01d907fe-6a21-4d6e-bd91-6e19fa1e60fc
  metadata:
    annotations:
      holdfast.dev/replaces-version: "775"
    creationTimestamp: "2026-12-27T04:16:51Z"
    generation: 10
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 91d632ea-83bf-4875-835c-3176aa4d0097
    resourceVersion: "782"
    uid: a275aa1e-7b83-4460-b0cf-5ef8e352ac8b
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798345011
      node: b-5
      pod: postgres-0
      uid: fe2d4dc9-ea6f-4b60-b304-c5394af1a6ea
      version: "574"
      volume: ""
    data-postgres-1:
      letAt: 1798345015
      node: c-6
      pod: postgres-1
      uid: 16826d60-37fa-4414-9149-4b1479682a41
      version: "744"
      volume: ""
    data-postgres-2:
      letAt: 1798345018
      node: a-0
      pod: postgres-2
      uid: baf95130-0ccd-4a5f-b02f-278afe93e1f9
      version: "823"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798345015
      node: b-5
      uid: a56a7d20-fec0-4321-b529-5e361e013a42
    postgres-1:
      evictedAt: 0
      letAt: 1798345018
      node: c-6
      uid: 17573bd9-836f-430b-9de6-4edeb5a05cfa
    postgres-2:
      evictedAt: 0
      letAt: 1798345021
      node: a-0
      uid: 8040f8ab-40d9-4a4e-8e89-fb8205430cd3
  metadata:
    annotations:
      holdfast.dev/replaces-version: "831"
    creationTimestamp: "2026-12-27T04:16:51Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: d2748f53-e883-4186-9e8d-71a5c5e7e821
    resourceVersion: "867"
    uid: 5e44887a-58e6-4133-9397-fb4bc21aece5
kind: List
metadata:
  resourceVersion: ""
