apiVersion: v1
items:
- apiVersion: v1
  data:
    missed.json: '{"wiki/pages":"a-0,b-3"}'
  kind: ConfigMap
  metadata:
    creationTimestamp: '2027-01-09T20:20:05Z'
    name: holdfast-move
    namespace: holdfast
    resourceVersion: '1772'
    uid: 90fbba43-1a38-42be-a189-ec6011f8244f
kind: List
