apiVersion: v1
items:
- apiVersion: v1
  data:
    missed.json: '{"wiki/pages":"a-0,b-3"}'
  kind: ConfigMap
  metadata:
    creationTimestamp: '2027-01-04T23:28:59Z'
    name: holdfast-move
    namespace: holdfast
    resourceVersion: '3548'
    uid: 7c50fa97-9e35-460b-937c-42ce6269ea41
kind: List
