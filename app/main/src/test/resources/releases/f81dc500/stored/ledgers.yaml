apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798949865
      node: c-7
      pod: cassandra-0
      uid: d359345d-56a1-4e29-915a-8f6077f7f6cb
      version: "1514"
      volume: ""
    data-cassandra-1:
      letAt: 1798949861
      node: b-3
      pod: cassandra-1
      uid: 21a16354-4f10-4e58-96bc-817a85f6269c
      version: "1528"
      volume: ""
    data-cassandra-2:
      letAt: 1798949868
      node: a-1
      pod: cassandra-2
      uid: bbd6edd9-8e00-4f75-8a59-479517eee703
      version: "1531"
      volume: ""
    data-cassandra-3:
      letAt: 1798949880
      node: b-4
      pod: cassandra-3
      uid: 6b663dcc-02bd-4262-b009-15b134bdac26
      version: "1552"
      volume: ""
    data-cassandra-4:
      letAt: 1798949867
      node: a-2
      pod: cassandra-4
      uid: 366864ce-0e3a-4c8f-804b-48c64a5342a5
      version: "1553"
      volume: ""
    data-cassandra-5:
      letAt: 1798949874
      node: c-6
      pod: cassandra-5
      uid: 0ece37e8-5ab4-4138-8c00-0f23387545dd
      version: "1555"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798949876
      node: c-7
      uid: e7a9ea97-a013-4bfd-b968-877f91d7fbf5
    cassandra-1:
      evictedAt: 0
      letAt: 1798949880
      node: b-3
      uid: 3b39c365-2a6c-43ad-89d0-4ea25df5e2d1
    cassandra-2:
      evictedAt: 0
      letAt: 1798949879
      node: a-1
      uid: 0e9848d5-b682-43b0-99c3-ae3ee3a41208
    cassandra-3:
      evictedAt: 0
      letAt: 1798949884
      node: b-4
      uid: 0526bbdf-3e64-4c2a-8933-ce34652ea4fe
    cassandra-4:
      evictedAt: 0
      letAt: 1798949881
      node: a-2
      uid: 2adfdc8e-8873-4f09-8794-34ef1d940efc
    cassandra-5:
      evictedAt: 0
      letAt: 1798949882
      node: c-6
      uid: 2a95d17b-6d57-4842-ab1d-4abc0a55800e
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1869"
    creationTimestamp: "2027-01-03T04:17:44Z"
    generation: 12
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: 38b0153d-b2eb-4d42-bf48-bce018fecb4d
    resourceVersion: "1901"
    uid: 7ee0c82d-ae7d-4ca8-94f5-954d5003b93d
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798949861
      node: c-8
      pod: postgres-0
      uid: 89f7b8e0-f0e7-451c-976b-7886922856ee
      version: "1508"
      volume: ""
    data-postgres-1:
      letAt: 1798949879
      node: a-2
      pod: postgres-1
      uid: f60972e1-2eda-4ce2-a841-2e92a0c2d1b4
      version: "1786"
      volume: ""
    data-postgres-2:
      letAt: 1798949886
      node: b-4
      pod: postgres-2
      uid: 55849145-9f15-49ff-b897-c67bc7101763
      version: "1915"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798949873
      node: c-8
      uid: c79bcd92-e131-4fbf-9ba2-35907e50b35c
    postgres-1:
      evictedAt: 0
      letAt: 1798949884
      node: a-2
      uid: 18a70fa0-777c-4b4c-8587-7578883c075f
    postgres-2:
      evictedAt: 0
      letAt: 1798949889
      node: b-4
      uid: 76075323-a793-46f4-a4a6-f2dd6790bff2
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1932"
    creationTimestamp: "2027-01-03T04:17:44Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: 4f8016ec-f5b4-4cc8-a7e7-83cfc1191747
    resourceVersion: "1967"
    uid: 4248135c-f342-4fb2-8db0-b9c96a84b048
kind: List
metadata:
  resourceVersion: ""
