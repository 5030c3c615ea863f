apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-cassandra-0:
      letAt: 1798737448
      node: c-6
      pod: cassandra-0
      uid: ea6e0ad6-a6a4-4b0a-8029-48fa934c5ee6
      version: "645"
      volume: ""
    data-cassandra-1:
      letAt: 1798737448
      node: a-1
      pod: cassandra-1
      uid: 26e3638e-88f0-46fd-bf59-5c48242f9263
      version: "657"
      volume: ""
    data-cassandra-2:
      letAt: 1798737446
      node: b-4
      pod: cassandra-2
      uid: 2709b352-b306-4574-b147-e3e309112069
      version: "658"
      volume: ""
    data-cassandra-3:
      letAt: 1798737449
      node: b-3
      pod: cassandra-3
      uid: 5b20256c-8502-4ea0-9192-088eb6702da5
      version: "669"
      volume: ""
    data-cassandra-4:
      letAt: 1798737448
      node: c-7
      pod: cassandra-4
      uid: f354273d-2ad6-4741-a18a-4ec462c5adc8
      version: "671"
      volume: ""
    data-cassandra-5:
      letAt: 1798737447
      node: a-0
      pod: cassandra-5
      uid: 3ff8bec3-7531-49ac-8078-30f0e32c93c9
      version: "670"
      volume: ""
  kind: PlacementLedger
  members:
    cassandra-0:
      evictedAt: 0
      letAt: 1798737452
      node: c-6
      uid: b286d05d-958c-4a80-9e77-9e6ba70e21e9
    cassandra-1:
      evictedAt: 0
      letAt: 1798737452
      node: a-1
      uid: 6f7d623d-fb02-4c09-a105-8229768b831e
    cassandra-2:
      evictedAt: 0
      letAt: 1798737450
      node: b-4
      uid: f84d498a-3d00-4aea-8686-1bd9c3783305
    cassandra-3:
      evictedAt: 0
      letAt: 1798737453
      node: b-3
      uid: 74146200-bbe4-4888-9586-a0417d09d123
    cassandra-4:
      evictedAt: 0
      letAt: 1798737451
      node: c-7
      uid: 030b2f8c-0a2c-455a-8b5d-caa1bb64dc6e
    cassandra-5:
      evictedAt: 0
      letAt: 1798737451
      node: a-0
      uid: c56b38f5-dd3e-484b-a17a-d193a7a1d01d
  metadata:
    annotations:
      holdfast.dev/replaces-version: "927"
    creationTimestamp: "2026-12-31T17:17:26Z"
    generation: 10
    name: cassandra
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: cassandra
      uid: b92cf8b5-f24e-4b58-b240-a471e877e99b
    resourceVersion: "944"
    uid: 8365b676-f0f3-4e7d-a6b6-a07ed0342728
- apiVersion: holdfast.dev/v1alpha1
  claims:
    data-postgres-0:
      letAt: 1798737446
      node: a-0
      pod: postgres-0
      uid: 5c6356e3-4639-4af6-b43e-eaf042d1ddea
      version: "644"
      volume: ""
    data-postgres-1:
      letAt: 1798737452
      node: c-8
      pod: postgres-1
      uid: b5970a23-10a3-4d18-8650-0a33589ec5d0
      version: "878"
      volume: ""
    data-postgres-2:
      letAt: 1798737455
      node: b-3
      pod: postgres-2
      uid: 500d67bf-7929-4c62-9f7e-46071b468228
      version: "980"
      volume: ""
  kind: PlacementLedger
  members:
    postgres-0:
      evictedAt: 0
      letAt: 1798737450
      node: a-0
      uid: 6caac8b4-c079-4df1-962a-1ee92623c351
    postgres-1:
      evictedAt: 0
      letAt: 1798737455
      node: c-8
      uid: 12d8e7ac-8976-426c-a9dd-1eca33352912
    postgres-2:
      evictedAt: 0
      letAt: 1798737459
      node: b-3
      uid: e225f249-351a-4bee-abb5-db5d98bb07c2
  metadata:
    annotations:
      holdfast.dev/replaces-version: "990"
    creationTimestamp: "2026-12-31T17:17:26Z"
    generation: 6
    name: postgres
    namespace: default
    ownerReferences:
    - apiVersion: holdfast.dev/v1alpha1
      kind: DataPlacementPolicy
      name: postgres
      uid: 6254ae0f-9aa2-427e-aebf-791737d48092
    resourceVersion: "1024"
    uid: 2004d9d6-f7c8-488e-9c7f-399ff1d7429a
kind: List
metadata:
  resourceVersion: ""
