- name: dead-primary-with-a-report
  command: [drain-check, b11, --replace, --state, dead-primary.state.json, --state, dead-primary.report.json]
  exit: [1]
  why: The primary's node has no power, and Patroni promotes neither standby, because both are too far behind. The report, by release 0.11.0, calls them current without a comparison.
- name: dead-primary-without-a-report
  command: [drain-check, b11, --replace, --state, dead-primary.state.json]
  exit: [1]
  contains: [HF4009]
  why: The same state without the report.
- name: dead-primary-is-not-waited-out
  command: [drain-check, b11, --replace, --state, dead-primary.state.json]
  exit: [1]
  lacks: [wait until db-0 and db-2 are back]
  why: The standbys turn Ready only when b11 is back, or after a forced failover that loses writes.
  contains: [bring node b11 back, force a failover]
- name: pod-not-yet-recreated
  command: [drain-check, a1, --replace, --state, pod-not-yet-recreated.state.json]
  exit: [2]
  lacks: [delete the PVC if nobody needs it, No database runs there]
  why: The drain has evicted db-2, and its StatefulSet has not yet made the new pod. The PVC is that member's.
- name: stalled-standby-is-named
  command: [survive, -n, pgl, --state, stalled-standby.state.json, --state, stalled-standby.report.json]
  exit: [0]
  contains: [db-2]
  why: The report says that db-2 has stopped replaying. Other output sends the user here to see who is in sync.
- name: host-path-on-a-dead-node
  command: [drain-check, w1, --replace, --state, host-path-on-a-dead-node.state.json]
  exit: [2]
  why: w1 died, and the pod started on w2 five minutes later with an empty directory. All photos may be on w1.
- name: host-path-after-a-rollout
  command: [drain-check, w1, --replace, --state, host-path-after-a-rollout.state.json]
  exit: [2]
  why: The pod is three hours old, its Deployment eight months, and nothing pins it. Its predecessor may have run on w1.
- name: host-path-of-a-cron-job
  command: [drain-check, w1, --replace, --state, host-path-of-a-cron-job.state.json]
  exit: [2]
  why: The CronJob writes its backups on w1. Its finished pods are cleaned up.
- name: empty-dir-of-the-last-full-prometheus
  command: [drain-check, w1, --state, empty-dir-of-the-last-full-prometheus.state.json]
  exit: [2]
  why: The other replica started empty two minutes ago, and Prometheus copies nothing. With PVCs, --replace is unknown.
- name: update-empties-every-member
  command: [plan, -f, update-empties-every-member.json, --state, update-empties-every-member.state.json]
  exit: [2]
  why: The update deletes all three emptyDirs, and nothing says that this software fills a new member.
- name: scale-down-of-a-prometheus
  command: [plan, mill/prometheus-main, --replicas, '2', --state, scale-down-of-a-prometheus.state.json]
  exit: [2]
  why: The scale-down deletes the only PVC that is older than two hours.
- name: empty-dir-beside-a-log-claim
  command: [drain-check, w1, --state, empty-dir-beside-a-log-claim.state.json]
  exit: [1]
  why: The data directory of the only PostgreSQL is an emptyDir. The PVC has the logs.
  lacks: [data=none]
- name: move-deletes-a-claim-that-nobody-else-has
  command: [move, mill/keys-0, --dry-run, --yes, --state, move-deletes-a-claim-that-nobody-else-has.state.json]
  exit: [2]
  why: The policy says that archive is not replicated. --replace is unknown for the same PVC.
- name: replace-relies-on-members-outside
  command: [drain-check, w1, --replace, --state, replace-relies-on-members-outside.state.json]
  exit: [2]
  why: Nobody has seen the two members outside, and there is no report.
- name: move-to-a-smaller-claim
  command: [move, mill/keys-0, --dry-run, --yes, --state, move-to-a-smaller-claim.state.json]
  exit: [1]
  contains: [50Gi]
  why: The PVCs have grown to 50Gi, and the template says 8Gi.
- name: daemon-set-of-an-object-store
  command: [drain-check, w1, w2, w3, --replace, --state, daemon-set-of-an-object-store.state.json]
  exit: [2]
  why: All data of the store is in hostPaths on these three nodes. The pods mount nothing of the system.
- name: data-below-etc
  command: [drain-check, w1, --replace, --state, data-below-etc.state.json]
  exit: [1]
  why: The application creates /etc/pihole, and keeps its database there.
- name: host-path-only-read
  command: [drain-check, w1, --replace, --state, host-path-only-read.state.json]
  exit: [2]
  why: The library is lost with w1, whoever filled it.
- name: control-host-path-is-pinned
  command: [drain-check, w1, --replace, --state, control-host-path-is-pinned.state.json]
  exit: [0]
  why: The pod can run only on w2.
- name: control-host-path-never-restarted
  command: [drain-check, w1, --replace, --state, control-host-path-never-restarted.state.json]
  exit: [0]
  why: The pod is as old as its Deployment, so it had no predecessor.
- name: control-log-agent
  command: [drain-check, w1, --replace, --state, control-log-agent.state.json]
  exit: [0]
  why: A DaemonSet that reads /var/log is an agent. Its state belongs to the node.
- name: control-both-prometheus-are-old
  command: [drain-check, w1, --state, control-both-prometheus-are-old.state.json]
  exit: [0]
  why: The other replica has all metrics.
- name: control-empty-dir-of-old-zookeepers
  command: [drain-check, w1, --state, control-empty-dir-of-old-zookeepers.state.json]
  exit: [0]
  why: ZooKeeper fills a new member, and a majority has each write.
- name: control-move-to-the-same-size
  command: [move, mill/keys-0, --dry-run, --yes, --state, control-move-to-the-same-size.state.json]
  exit: [0]
  why: Two old etcd members have all data.
  contains: [etcdctl member remove]
- name: control-assumed-factor-before-init
  folder: control-assumed-factor-before-init
  command: [drain-check, b1, --replace, --state, cluster.yaml]
  exit: [2]
  why: Nothing shows that every keyspace has three copies.
- name: database-gets-another-pvc
  folder: database-gets-another-pvc
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  contains: [shop-data]
  why: The template names a new PVC. PostgreSQL starts empty, and its data stays behind in shop-data.
- name: control-database-keeps-its-pvc
  folder: database-gets-another-pvc
  command: [plan, -f, image.yaml, --state, cluster.yaml]
  exit: [0]
  why: A new image on the same PVC is only a downtime.
- name: deployment-gets-another-pvc
  folder: deployment-gets-another-pvc
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  why: The PVC is renamed from pg to pg-data. The new pod starts empty.
- name: data-path-goes-to-an-emptydir
  folder: data-path-goes-to-an-emptydir
  command: [plan, -f, new.yaml, --state, cluster.yaml]
  exit: [2]
  why: No container mounts the PVC any more. Each member starts empty, and keeps its data in an emptyDir.
- name: host-path-of-a-node-that-is-gone
  folder: host-path-of-a-node-that-is-gone
  command: [why, db/shop-6b7c8-x, --state, cluster.yaml]
  exit: [0]
  contains: [hostPath]
  why: The data is in a hostPath of n1. On another node, PostgreSQL starts with an empty directory.
- name: assumed-factor-after-init
  folder: control-assumed-factor-before-init
  command: [drain-check, b1, --replace, --state, cluster.yaml, --state, init.yaml]
  exit: [2]
  contains: [only a default]
  why: The unedited output of holdfast init is no proof.
- name: waves-empty-only-one-prometheus
  command: [waves, --state, control-both-prometheus-are-old.state.json]
  exit: [1]
  contains: [Only 3 of 4 nodes]
  why: Each eviction is safe today, but both together lose all metrics.
- name: scale-down-of-two-statefulsets
  command: [plan, -f, two-scale-new.json, --state, two-scale.json]
  exit: [2]
  contains: [last full copy]
  why: Each StatefulSet deletes one of the two old PVCs.
- name: update-changes-the-sub-path
  command: [plan, -f, pg-subpath.json, --state, pg.json]
  exit: [2]
  contains: [no longer have its data]
  why: PostgreSQL starts in an empty directory of its PVC.
- name: update-mounts-the-claim-elsewhere
  command: [plan, -f, pg-moved.json, --state, pg.json]
  exit: [2]
  contains: [no longer have its data]
  why: The data directory is then in the container.
- name: update-covers-the-data-directory
  command: [plan, -f, pg2-covered.json, --state, pg2.json]
  exit: [2]
  contains: [no longer have its data]
  why: A new emptyDir hides the data directory of the PVC.
- name: operator-deletes-the-claims
  command: [plan, mill/prometheus-main, --replicas, '2', --state, psmdb-deletes.json]
  exit: [2]
  contains: [delete-psmdb-pvc]
  why: The finalizer makes the operator delete the only old PVC.
- name: daemon-set-on-a-fenced-node
  command: [drain-check, w1, --replace, --state, ds-fenced.json]
  exit: [2]
  contains: [may still be on w1]
  why: Fencing has deleted the pod, and its data is still there.
- name: host-path-beside-a-log-claim
  command: [drain-check, w1, --state, pg-hostpath-logclaim.json]
  exit: [1]
  contains: [/srv/pg]
  why: The data directory is an unpinned hostPath. The PVC has the logs.
- name: template-is-no-longer-pinned
  command: [drain-check, w1, --state, hp-template-unpinned.json]
  exit: [1]
  contains: [/srv/pg]
  why: The pod is pinned, but its successor is not.
- name: update-unmounts-the-host-path
  command: [plan, -f, hp-unmounted.json, --state, hp.json]
  exit: [1]
  contains: [no longer have its data]
  why: The volume is still declared, but no container mounts it.
- name: update-empties-two-statefulsets
  command: [plan, -f, prom-sets-new.json, --state, prom-sets-enforced.json]
  exit: [2]
  contains: [one after the other]
  why: Each StatefulSet has one of the two Prometheus replicas, on an emptyDir.
- name: trust-for-a-left-directory-of-a-database
  command: [drain-check, w4, --replace, --state, trust.json]
  exit: [2]
  contains: [other members have all data]
  why: The same option also vouches for the database, so the check must say that.
- name: control-recurring-job-of-longhorn
  command: [drain-check, n2, --replace, --state, ../longhorn/detached.yaml, --state, lh-cron.json]
  exit: [0]
  why: A CronJob of Longhorn mounts only the system's own directory.
- name: control-tmp-beside-a-claim
  command: [drain-check, w3, --replace, --state, deploy-tmp.json]
  exit: [0]
  why: Beside a PVC, /tmp holds no data.
- name: control-home-above-the-data-directory
  command: [drain-check, w1, --state, pg-home.json]
  exit: [0]
  why: PGDATA is on the PVC, and the emptyDir is only the home directory.
