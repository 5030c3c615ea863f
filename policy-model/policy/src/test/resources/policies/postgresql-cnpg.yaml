# PostgreSQL: primary and two standbys, one synchronous, failover by quorum (R + W > N)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: postgresql-cnpg
  namespace: db
spec:
  selector:
    matchLabels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
  roles:
  - name: postgres
    initializers:
      matchLabels:
        cnpg.io/cluster: pay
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
