# Cases for `promtool test rules`, which AlertsIT runs on the rules of the chart. Series have a value each minute.
# The label namespace="holdfast" is the one that a ServiceMonitor adds.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: each database at risk has an alert with its own namespace, under a ServiceMonitor
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a", namespace="holdfast"}'
    values: 1x20
  - series: 'holdfast_database_at_risk{policy="bus/kafka.main", database_namespace="bus", database="kafka.main", instance="a", namespace="holdfast"}'
    values: 1x20
  - series: 'holdfast_database_at_risk{policy="shop/safe", database_namespace="shop", database="safe", instance="a", namespace="holdfast"}'
    values: 0x20
  alert_rule_test:
  - {eval_time: 14m, alertname: HoldfastDataAtRisk, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
    - exp_labels: {severity: warning, namespace: bus, database: kafka.main, policy: bus/kafka.main}
      exp_annotations:
        summary: "bus/kafka.main: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
- name: a plain scrape gives the same labels, and the alert ends when the data is safe
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x16 0x5
  alert_rule_test:
  - eval_time: 16m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
  - {eval_time: 17m, alertname: HoldfastDataAtRisk, exp_alerts: []}
- name: short risks do not add up
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x9 0 1x10
  alert_rule_test:
  - {eval_time: 20m, alertname: HoldfastDataAtRisk, exp_alerts: []}
- name: a change of the leader neither delays nor resolves an alert
  interval: 1m
  input_series:
  - series: 'holdfast_leader{instance="a"}'
    values: 1x7 stale _x10 0 1x5
  - series: 'holdfast_leader{instance="b"}'
    values: 0x9 1x6 0x7
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x7 stale _x12 1x4
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="b"}'
    values: _x11 1x5 stale
  alert_rule_test:
  - eval_time: 15m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
  - eval_time: 18m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
  - eval_time: 20m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
  - eval_time: 22m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
- name: the word of a new leader counts at once
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x16 stale
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="b"}'
    values: _x17 0x5
  alert_rule_test:
  - {eval_time: 17m, alertname: HoldfastDataAtRisk, exp_alerts: []}
- name: the alert goes with the policy
  interval: 1m
  input_series:
  - series: 'holdfast_leader{instance="a"}'
    values: 1x20
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x16 stale
  alert_rule_test:
  - eval_time: 16m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
  - {eval_time: 17m, alertname: HoldfastDataAtRisk, exp_alerts: []}
- name: lost writes fire across a change of the leader, and a database that still starts does not
  interval: 1m
  input_series:
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="data", what="write", result="hold", instance="a", namespace="holdfast"}'
    values: 0+60x10 600x14
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="data", what="write", result="fail", instance="a", namespace="holdfast"}'
    values: 0x9 0+60x6 360x8
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="data", what="write", result="fail", instance="b", namespace="holdfast"}'
    values: 0x15 0+60x8
  - series: 'holdfast_service_level_seconds_total{policy="shop/new", role="data", what="write", result="hold", instance="a", namespace="holdfast"}'
    values: 0x24
  - series: 'holdfast_service_level_seconds_total{policy="shop/new", role="data", what="write", result="fail", instance="a", namespace="holdfast"}'
    values: 0+60x24
  alert_rule_test:
  - {eval_time: 11m, alertname: HoldfastDataUnavailable, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastDataUnavailable
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, database: pg, policy: shop/pg, role: data, what: write}
      exp_annotations:
        summary: "shop/pg: some data has been unavailable for writes for more than half of the last five minutes."
        runbook: docs/alerts/HoldfastDataUnavailable.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataUnavailable
  - eval_time: 19m
    alertname: HoldfastDataUnavailable
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, database: pg, policy: shop/pg, role: data, what: write}
      exp_annotations:
        summary: "shop/pg: some data has been unavailable for writes for more than half of the last five minutes."
        runbook: docs/alerts/HoldfastDataUnavailable.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataUnavailable
- name: a database that stops fires although it was only ever unknown
  interval: 1m
  input_series:
  - series: 'holdfast_service_level_seconds_total{policy="shop/rabbit", role="servers", what="write", result="unknown", instance="a", namespace="holdfast"}'
    values: 0+60x10 600x10
  - series: 'holdfast_service_level_seconds_total{policy="shop/rabbit", role="servers", what="write", result="fail", instance="a", namespace="holdfast"}'
    values: 0x10 60+60x10
  alert_rule_test:
  - {eval_time: 10m, alertname: HoldfastDataUnavailable, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastDataUnavailable
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, database: rabbit, policy: shop/rabbit, role: servers, what: write}
      exp_annotations:
        summary: "shop/rabbit: some data has been unavailable for writes for more than half of the last five minutes."
        runbook: docs/alerts/HoldfastDataUnavailable.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataUnavailable
- name: an unknown database has one alert, also if its policy cannot be read, and a guess has none
  interval: 1m
  input_series:
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="data", what="goals", result="unknown", instance="a", namespace="holdfast"}'
    values: 0+60x40
  - series: 'holdfast_database_unknown{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x40
  - series: 'holdfast_database_unknown{policy="shop/unread", database_namespace="shop", database="unread", instance="a"}'
    values: 1x40
  - series: 'holdfast_database_unknown{policy="shop/safe", database_namespace="shop", database="safe", instance="a"}'
    values: 0x40
  - series: 'holdfast_service_level_seconds_total{policy="shop/rabbit", role="data", what="goals", result="unknown", instance="a", namespace="holdfast"}'
    values: 0+60x40
  - series: 'holdfast_database_unknown{policy="shop/rabbit", database_namespace="shop", database="rabbit", instance="a"}'
    values: 1x40
  - series: 'holdfast_database_guessed{policy="shop/rabbit", database_namespace="shop", database="rabbit", instance="a"}'
    values: 1x40
  alert_rule_test:
  - {eval_time: 29m, alertname: HoldfastDataUnknown, exp_alerts: []}
  - eval_time: 36m
    alertname: HoldfastDataUnknown
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg, role: data}
      exp_annotations:
        summary: "shop/pg: Holdfast cannot tell whether the database tolerates the failures that its policy names."
        runbook: docs/alerts/HoldfastDataUnknown.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataUnknown
    - exp_labels: {severity: warning, namespace: shop, database: unread, policy: shop/unread}
      exp_annotations:
        summary: "shop/unread: Holdfast cannot tell whether the database tolerates the failures that its policy names."
        runbook: docs/alerts/HoldfastDataUnknown.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataUnknown
- name: a stale report is urgent only where it is needed
  interval: 1m
  input_series:
  - series: 'holdfast_reports_fresh{policy="shop/pg", needed="true", instance="a", namespace="holdfast"}'
    values: 0x15
  - series: 'holdfast_reports_fresh{policy="bus/kafka", needed="false", instance="a", namespace="holdfast"}'
    values: 0x15
  - series: 'holdfast_reports_fresh{policy="shop/fresh", needed="true", instance="a", namespace="holdfast"}'
    values: 1x15
  alert_rule_test:
  - {eval_time: 1m, alertname: HoldfastNeededReportStale, exp_alerts: []}
  - eval_time: 2m
    alertname: HoldfastNeededReportStale
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: a DataReport is stale, failed or missing. Services routed by it miss failovers. If the policy requires reports, evictions are blocked."
        runbook: docs/alerts/HoldfastNeededReportStale.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastNeededReportStale
  - {eval_time: 14m, alertname: HoldfastReportStale, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastReportStale
    exp_alerts:
    - exp_labels: {severity: warning, namespace: bus, database: kafka, policy: bus/kafka}
      exp_annotations:
        summary: "bus/kafka: a DataReport is stale or failed, so Holdfast cannot see whether a database pod lags."
        runbook: docs/alerts/HoldfastReportStale.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastReportStale
- name: a conflict of reports names its database
  interval: 1m
  input_series:
  - series: 'holdfast_database_routing_conflict{policy="shop/pg", database_namespace="shop", database="pg", instance="a", namespace="holdfast"}'
    values: 1x5
  - series: 'holdfast_database_routing_conflict{policy="shop/safe", database_namespace="shop", database="safe", instance="a", namespace="holdfast"}'
    values: 0x5
  alert_rule_test:
  - {eval_time: 2m, alertname: HoldfastRoutingStuck, exp_alerts: []}
  - eval_time: 3m
    alertname: HoldfastRoutingStuck
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: DataReports disagree about the database's leader. A Service may send writes to the wrong pod, or to none."
        runbook: docs/alerts/HoldfastRoutingStuck.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastRoutingStuck
- name: labels that cannot be written name no database
  interval: 1m
  input_series:
  - series: 'holdfast_routing_errors_total{instance="a"}'
    values: 0+1x9
  alert_rule_test:
  - eval_time: 8m
    alertname: HoldfastRoutingStuck
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: "Holdfast cannot write routing labels on pods. A Service may send writes to the wrong pod, or to none."
        runbook: docs/alerts/HoldfastRoutingStuck.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastRoutingStuck
- name: a refused policy is named
  interval: 1m
  input_series:
  - series: 'holdfast_database_policy_refused{policy="shop/pg", database_namespace="shop", database="pg", instance="a", namespace="holdfast"}'
    values: 1x10
  - series: 'holdfast_database_policy_refused{policy="shop/safe", database_namespace="shop", database="safe", instance="a", namespace="holdfast"}'
    values: 0x10
  alert_rule_test:
  - {eval_time: 9m, alertname: HoldfastPolicyRefused, exp_alerts: []}
  - eval_time: 10m
    alertname: HoldfastPolicyRefused
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the policy has an error, or the cluster cannot currently meet it."
        runbook: docs/alerts/HoldfastPolicyRefused.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastPolicyRefused
- name: a source that fails keeps its namespace with either scrape
  interval: 1m
  input_series:
  - series: 'holdfast_view_source_failing{resource="pods", namespace="holdfast", exported_namespace="shop"}'
    values: 1x5
  - series: 'holdfast_view_source_failing{resource="pods", namespace="bus"}'
    values: 1x5
  alert_rule_test:
  - eval_time: 5m
    alertname: HoldfastCannotRead
    exp_alerts:
    - exp_labels: {severity: warning, resource: pods, namespace: shop, exported_namespace: shop}
      exp_annotations:
        summary: "Holdfast cannot read pods."
        runbook: docs/alerts/HoldfastCannotRead.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastCannotRead
    - exp_labels: {severity: warning, resource: pods, namespace: bus}
      exp_annotations:
        summary: "Holdfast cannot read pods."
        runbook: docs/alerts/HoldfastCannotRead.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastCannotRead
- name: a kube-scheduler that the cluster has left behind fires
  interval: 1m
  input_series:
  - series: 'holdfast_scheduler_mismatch{instance="a"}'
    values: 0 1x20
  alert_rule_test:
  - {eval_time: 10m, alertname: HoldfastSchedulerMismatch}
  - eval_time: 20m
    alertname: HoldfastSchedulerMismatch
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: Holdfast's kube-scheduler is too old or too new for the cluster, so pods may stay Pending.
        runbook: docs/alerts/HoldfastSchedulerMismatch.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerMismatch"
- name: a scheduler that does not ask fires once that lasts
  interval: 1m
  input_series:
  - series: 'holdfast_scheduler_not_asking{instance="a"}'
    values: 0 1 0 1x10
  alert_rule_test:
  - {eval_time: 6m, alertname: HoldfastSchedulerNotAsking}
  - eval_time: 10m
    alertname: HoldfastSchedulerNotAsking
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: The cluster's kube-scheduler places pods without Holdfast, ignoring policies and data locality.
        runbook: docs/alerts/HoldfastSchedulerNotAsking.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerNotAsking"
- name: probes that show nothing fire after half an hour, and those that come every ten minutes never
  interval: 1m
  input_series:
  - series: 'holdfast_scheduler_probe_age_seconds{instance="a"}'
    values: 0+60x9 0+60x9 0+60x40 0x5
  alert_rule_test:
  - {eval_time: 49m, alertname: HoldfastSchedulerUnchecked}
  - eval_time: 55m
    alertname: HoldfastSchedulerUnchecked
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: For 30 minutes, Holdfast has been unable to check whether the cluster's kube-scheduler calls Holdfast.
        runbook: docs/alerts/HoldfastSchedulerUnchecked.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerUnchecked"
  - {eval_time: 63m, alertname: HoldfastSchedulerUnchecked}
- name: a Required pod that stays remote fires, and one that soon gets a copy does not
  interval: 1m
  input_series:
  - series: 'holdfast_leader{instance="a"}'
    values: 1x40
  - series: 'holdfast_locality_required_remote_pods{instance="a",database_namespace="wiki"}'
    values: 2x40
  - series: 'holdfast_locality_required_remote_pods{instance="a",database_namespace="shop"}'
    values: 1x20 0x20
  alert_rule_test:
  - {eval_time: 25m, alertname: HoldfastRequiredPodRemote}
  - eval_time: 35m
    alertname: HoldfastRequiredPodRemote
    exp_alerts:
    - exp_labels: {severity: warning, namespace: wiki, database_namespace: wiki}
      exp_annotations:
        summary: "Namespace wiki has pods with locality Required on nodes without a current copy of their volume. Count: 2."
        runbook: docs/alerts/HoldfastRequiredPodRemote.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastRequiredPodRemote"
- name: pods that nothing moves fire after a day
  interval: 2m
  input_series:
  - series: 'holdfast_leader{instance="a"}'
    values: 1x750
  - series: 'holdfast_locality_left_remote_pods{instance="a",database_namespace="wiki"}'
    values: 2x750
  - series: 'holdfast_locality_left_remote_pods{instance="a",database_namespace="shop"}'
    values: 1x700 0x50
  alert_rule_test:
  - {eval_time: 23h, alertname: HoldfastPodsStayRemote}
  - eval_time: 1450m
    alertname: HoldfastPodsStayRemote
    exp_alerts:
    - exp_labels: {severity: warning, namespace: wiki, database_namespace: wiki}
      exp_annotations:
        summary: "For a day, namespace wiki has had remote pods that Holdfast will not move. Count: 2."
        runbook: docs/alerts/HoldfastPodsStayRemote.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastPodsStayRemote"
- name: a hint that keeps a drifted node fires after an hour
  interval: 1m
  input_series:
  - series: 'holdfast_autoscaler_kept_nodes{instance="a",marked_pod="shop/db-0",drifted_node="n1"}'
    values: 1x70
  alert_rule_test:
  - {eval_time: 55m, alertname: HoldfastHintKeepsNode}
  - eval_time: 65m
    alertname: HoldfastHintKeepsNode
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, marked_pod: shop/db-0, drifted_node: n1}
      exp_annotations:
        summary: "Karpenter does not replace the drifted node n1, because shop/db-0 may not be evicted."
        runbook: docs/alerts/HoldfastHintKeepsNode.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastHintKeepsNode"
- name: the certificate of kube-scheduler fires a week before its end, until one instance sees a new one
  interval: 1m
  input_series:
  - series: 'holdfast_tls_client_certificate_expiry_seconds{instance="a",listener="extender"}'
    values: 606000x60
  - series: 'holdfast_tls_client_certificate_expiry_seconds{instance="b",listener="extender"}'
    values: 606000x45 2592000x15
  alert_rule_test:
  - {eval_time: 19m, alertname: HoldfastSchedulerCertificateExpires}
  - eval_time: 40m
    alertname: HoldfastSchedulerCertificateExpires
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: kube-scheduler's client certificate for Holdfast expires in less than a week.
        runbook: docs/alerts/HoldfastSchedulerCertificateExpires.md
        runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerCertificateExpires"
  - {eval_time: 50m, alertname: HoldfastSchedulerCertificateExpires}
- name: a lasting lack of a leader fires, and a change does not
  interval: 1m
  input_series:
  - series: 'holdfast_leader{instance="a"}'
    values: 1x2 0x15
  - series: 'holdfast_leader{instance="b"}'
    values: 0x4 1x4 0x8
  alert_rule_test:
  - {eval_time: 9m, alertname: HoldfastNoLeader, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastNoLeader
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: "Holdfast has no leader. Policy statuses are not updated, and new policies do not affect new pods."
        runbook: docs/alerts/HoldfastNoLeader.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastNoLeader
- name: Low memory is told at once, and a restart does not end the alert
  interval: 1m
  input_series:
  - series: 'holdfast_memory_live_ratio{instance="a"}'
    values: 0.8x2 0.9 0.1x30
  alert_rule_test:
  - {eval_time: 2m, alertname: HoldfastLowMemory, exp_alerts: []}
  - eval_time: 10m
    alertname: HoldfastLowMemory
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: "A Holdfast pod has nearly filled its heap. Raise its memory limit before it stalls."
        runbook: docs/alerts/HoldfastLowMemory.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastLowMemory
  - {eval_time: 25m, alertname: HoldfastLowMemory, exp_alerts: []}
- name: Holdfast is absent once no instance is scraped
  interval: 1m
  input_series:
  - series: 'holdfast_policies{state="accepted", instance="a"}'
    values: 0x5 stale
  alert_rule_test:
  - {eval_time: 10m, alertname: HoldfastAbsent, exp_alerts: []}
  - eval_time: 11m
    alertname: HoldfastAbsent
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: "Prometheus gets no metrics from Holdfast. While Holdfast is down, new pods of enforced policies wait."
        runbook: docs/alerts/HoldfastAbsent.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastAbsent
- name: a protected namespace with gaps is named
  interval: 1m
  input_series:
  - series: 'holdfast_generated_left_out{database_namespace="shop", instance="a", namespace="holdfast"}'
    values: 2x15
  - series: 'holdfast_generated_left_out{database_namespace="bus", instance="a", namespace="holdfast"}'
    values: 0x15
  - series: 'holdfast_generated_failing{database_namespace="shop", instance="a", namespace="holdfast"}'
    values: 0x15
  - series: 'holdfast_generated_failing{database_namespace="bus", instance="a", namespace="holdfast"}'
    values: 1x15
  alert_rule_test:
  - {eval_time: 14m, alertname: HoldfastDatabaseWithoutPolicy, exp_alerts: []}
  - eval_time: 15m
    alertname: HoldfastDatabaseWithoutPolicy
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database_namespace: shop}
      exp_annotations:
        summary: "Namespace shop is protected, but some workloads with data have no policy. Count: 2."
        runbook: docs/alerts/HoldfastDatabaseWithoutPolicy.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDatabaseWithoutPolicy
  - {eval_time: 9m, alertname: HoldfastGenerationFailing, exp_alerts: []}
  - eval_time: 10m
    alertname: HoldfastGenerationFailing
    exp_alerts:
    - exp_labels: {severity: warning, namespace: bus, database_namespace: bus}
      exp_annotations:
        summary: "Namespace bus has generated policies that Holdfast cannot write. Count: 1."
        runbook: docs/alerts/HoldfastGenerationFailing.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastGenerationFailing
- name: an accepted risk raises no alert
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x30
  - series: 'holdfast_database_risk_accepted{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 0x16 1x13
  alert_rule_test:
  - {eval_time: 20m, alertname: HoldfastDataAtRisk, exp_alerts: []}
- name: a single instance raises an alert only if it has been safe before
  interval: 1m
  input_series:
  - series: 'holdfast_database_at_risk{policy="shop/never", instance="a"}'
    values: 1x40
  - series: 'holdfast_database_single{policy="shop/never", instance="a"}'
    values: 1x40
  - series: 'holdfast_service_level_seconds_total{policy="shop/never", role="db", what="goals", result="hold", instance="a"}'
    values: 0x40
  - series: 'holdfast_service_level_seconds_total{policy="shop/never", role="db", what="goals", result="fail", instance="a"}'
    values: 0+60x40
  - series: 'holdfast_database_at_risk{policy="shop/pg", instance="a"}'
    values: 0x10 1x29
  - series: 'holdfast_database_single{policy="shop/pg", instance="a"}'
    values: 0x10 1x29
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="db", what="goals", result="hold", instance="a"}'
    values: 0+60x10 600x29
  - series: 'holdfast_service_level_seconds_total{policy="shop/pg", role="db", what="goals", result="fail", instance="a"}'
    values: 0x10 60+60x29
  alert_rule_test:
  - eval_time: 35m
    alertname: HoldfastDataAtRisk
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: the database would not tolerate a failure that its policy names, such as losing a zone."
        runbook: docs/alerts/HoldfastDataAtRisk.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastDataAtRisk
- name: evictions that either instance keeps refusing raise an alert for their database
  interval: 1m
  input_series:
  - series: 'holdfast_database_eviction_refused{policy="shop/pg", database_namespace="shop", database="pg", instance="a"}'
    values: 1x10 0x15
  - series: 'holdfast_database_eviction_refused{policy="shop/pg", database_namespace="shop", database="pg", instance="b"}'
    values: 0x8 1x17
  - series: 'holdfast_database_eviction_refused{policy="bus/kafka", database_namespace="bus", database="kafka", instance="a"}'
    values: 1x10 0x15
  alert_rule_test:
  - {eval_time: 19m, alertname: HoldfastEvictionsRefused, exp_alerts: []}
  - eval_time: 20m
    alertname: HoldfastEvictionsRefused
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, database: pg, policy: shop/pg}
      exp_annotations:
        summary: "shop/pg: Holdfast keeps refusing evictions, so a drain is stuck."
        runbook: docs/alerts/HoldfastEvictionsRefused.md
        runbook_url: http://localhost:9445/runbook?alert=HoldfastEvictionsRefused
