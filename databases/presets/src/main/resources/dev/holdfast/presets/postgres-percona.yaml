# The pods bear the labels of Crunchy's operator, from which this one is made. Its own resource says the same in 2.x and 3.x.
name: postgres-percona
basedOn: postgres-crunchy
database: PostgreSQL (Percona)
each: [postgres-operator.crunchydata.com/cluster]
selector:
  matchLabels:
    postgres-operator.crunchydata.com/data: postgres
    app.kubernetes.io/managed-by: percona-postgresql-operator
resource:
  group: pgv2.percona.com
  kind: PerconaPGCluster
  plural: perconapgclusters
  name: <postgres-operator.crunchydata.com/cluster>
