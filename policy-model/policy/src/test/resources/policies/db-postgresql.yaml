# PostgreSQL; Spilo {application: spilo, cluster-name: x}; Crunchy {postgres-operator.crunchydata.com/cluster: x, postgres-operator.crunchydata.com/data: postgres}
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-postgresql
  namespace: db
spec:
  selector:
    matchLabels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
  roles:
  - name: postgres
    replication:
      factor: 3
    quorum:
      read: 2
      write: 2
    survive:
    - lose:
        zone: 1
    volume:
      within: zone
    dataLocality:
      mode: Preferred
      weight: 80
