# TiDB (operator v2); TiFlash likewise with its own factor
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-tidb
  namespace: db
spec:
  selector:
    matchLabels:
      pingcap.com/cluster: tc
  roles:
  - name: pd
    selector:
      matchLabels:
        pingcap.com/component: pd
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: tikv
    selector:
      matchLabels:
        pingcap.com/component: tikv
    replication:
      by: Any
      factor: 3
      rack:
        domain: zone
    survive:
    - lose:
        zone: 1
    dataLocality:
      mode: Required
