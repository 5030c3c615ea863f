# CockroachDB (cockroach-operator; Helm chart: component cockroachdb): user ranges; add an overlapping role with factor 5 for the system ranges
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-cockroachdb
  namespace: db
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: ledger
      app.kubernetes.io/component: database
  roles:
  - name: ranges
    replication:
      by: Any
      factor: 3
      rack:
        domain: zone
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
    dataLocality:
      mode: Required
