- name: move-while-the-operator-is-down
  folder: move-while-the-operator-is-down
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [1, 2]
  why: Only the operator recreates pay-2, and its one pod is not Ready. The database would lose its only standby.
- name: move-while-the-operator-is-paused
  folder: move-while-the-operator-is-paused
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [1, 2]
  why: With cnpg.io/reconciliationLoop=disabled, the operator recreates no pod.
- name: control-move-while-the-operator-runs
  folder: control-move-while-the-operator-runs
  command: [move, db/pay-2, --dry-run, --state, cluster.yaml]
  exit: [0]
  why: The standby can follow its network volume into another zone.
