apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798798927
      node: c-7
      pod: cassandra-0
      uid: d6f00c3a-094b-4e3b-a825-2a95e6f16be3
      version: "1081"
      volume: ""
    data-cassandra-1:
      letAt: 1798798926
      node: a-0
      pod: cassandra-1
      uid: 1e6e8e0c-5c8a-427e-a1dd-bede6d52744c
      version: "1100"
      volume: ""
    data-cassandra-2:
      letAt: 1798798928
      node: b-4
      pod: cassandra-2
      uid: bdc5dd9f-822d-41ad-8d14-4a70cfb94383
      version: "1099"
      volume: ""
    data-cassandra-3:
      letAt: 1798798928
      node: b-3
      pod: cassandra-3
      uid: 152327d6-88ad-4f74-a2c8-a70cc1663f8c
      version: "1121"
      volume: ""
    data-cassandra-4:
      letAt: 1798798928
      node: a-2
      pod: cassandra-4
      uid: 1e4e7906-8bd2-4d65-b7d4-d4435ee2d6fb
      version: "1120"
      volume: ""
    data-cassandra-5:
      letAt: 1798798928
      node: c-6
      pod: cassandra-5
      uid: e9a77dfc-350c-49de-84db-f6f319635fa0
      version: "1118"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798798932
      node: c-7
      uid: 79895485-f104-4d28-afd8-0d23158db1dc
    cassandra-1:
      evictedAt: 0
      letAt: 1798798931
      node: a-0
      uid: 35cd834a-ec73-40a6-b05c-8bd68d1f287d
    cassandra-2:
      evictedAt: 0
      letAt: 1798798935
      node: b-4
      uid: 522f760c-a5f4-4c8e-9cb2-e4f59845aa8f
    cassandra-3:
      evictedAt: 0
      letAt: 1798798934
      node: b-3
      uid: aae5ddbe-e6e1-495a-ae30-3c89ce7e263c
    cassandra-4:
      evictedAt: 0
      letAt: 1798798934
      node: a-2
      uid: ac596b50-7ec7-4077-ac26-658f75739f4c
    cassandra-5:
      evictedAt: 0
      letAt: 1798798935
      node: c-6
      uid: df5478db-af4d-49b5-9bc2-df2d0725838b
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1330"
    creationTimestamp: "2027-01-01T10:22:07Z"
    generation: 13
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: be3802cc-8417-4b21-9f26-bebbb2962de1
    resourceVersion: "1333"
    uid: 536e2ab1-f143-496f-b366-b46b4a60f2dd
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798798926
      node: b-4
      pod: postgres-0
      uid: 03f79aad-0a41-4ac8-8615-05a314bc3c0c
      version: "1077"
      volume: ""
    data-postgres-1:
      letAt: 1798798933
      node: c-8
      pod: postgres-1
      uid: 7aa20aa6-d074-4624-a54e-51102843f125
      version: "1250"
      volume: ""
    data-postgres-2:
      letAt: 1798798937
      node: a-0
      pod: postgres-2
      uid: af52e69d-a86d-4ed7-ada3-a652f7677ff6
      version: "1368"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798798931
      node: b-4
      uid: f3865e3c-48cb-45e7-8b76-2080761d6bad
    postgres-1:
      evictedAt: 0
      letAt: 1798798937
      node: c-8
      uid: 946f507d-938b-495b-9060-e2348d4298a5
    postgres-2:
      evictedAt: 0
      letAt: 1798798940
      node: a-0
      uid: b2400a82-89a5-4a62-b946-72fb6d55129a
  metadata:
    annotations:
      holdfast.dev/replaces-version: "1378"
    creationTimestamp: "2027-01-01T10:22:07Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: d4b1c581-d1af-4b86-84e5-3cdca623e2a7
    resourceVersion: "1411"
    uid: 5551c146-9431-4348-9c6d-72c07078a501
kind: List
metadata:
  resourceVersion: ""
