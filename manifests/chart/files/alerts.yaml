# Rules for Prometheus, in the form of its own rule files. Each has a page in docs/alerts.
#
# An alert about a database takes the labels "namespace" and "database" from "policy", which is NAMESPACE/NAME.
# No scrape configuration renames that label, and a metric's own "namespace" would become "exported_namespace".
groups:
- name: holdfast
  rules:
  # Only the leader has the gauges of databases. Until a new one has led for a minute, the last values of the old one count.
  # Otherwise each change of the leader would resolve the alerts, and start their "for" again.
  - record: holdfast:leader:settled
    expr: sum(holdfast_leader * holdfast_leader offset 1m) > 0
  - alert: HoldfastDataAtRisk
    # No repair makes a single instance safe that never was.
    expr: |
      (max by (policy) (holdfast_database_at_risk)
        or max by (policy) (last_over_time(holdfast_database_at_risk[5m])) unless on () holdfast:leader:settled) == 1
      unless max by (policy) (last_over_time(holdfast_database_risk_accepted[5m])) == 1
      unless (max by (policy) (last_over_time(holdfast_database_single[5m])) == 1
        unless min by (policy) (holdfast:availability:ratio_30d{what="goals"}) > 0)
    for: 15m
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: the database would not tolerate a failure that its policy names, such as losing a zone."
      runbook: docs/alerts/HoldfastDataAtRisk.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastDataAtRisk"
  - alert: HoldfastEvictionsRefused
    expr: max by (policy) (holdfast_database_eviction_refused) == 1
    for: 20m
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: Holdfast keeps refusing evictions, so a drain is stuck."
      runbook: docs/alerts/HoldfastEvictionsRefused.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastEvictionsRefused"
  - alert: HoldfastDataUnavailable
    # A new database that still starts has only failed so far. A healthy RabbitMQ is unknown, so that counts as started, too.
    expr: |
      sum by (policy, role, what) (rate(holdfast_service_level_seconds_total{what=~"read|write", result="fail"}[5m])) > 0.5
        and on (policy, role, what) holdfast:started_seconds:sum30d > 0
    labels:
      severity: critical
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: some data has been unavailable for {{ $labels.what }}s for more than half of the last five minutes."
      runbook: docs/alerts/HoldfastDataUnavailable.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastDataUnavailable"
  - alert: HoldfastDataUnknown
    # A policy that cannot be read, or whose namespace cannot be listed, has no counters. No repair makes a guess certain.
    expr: |
      sum by (policy, role) (rate(holdfast_service_level_seconds_total{what="goals", result="unknown"}[5m])) > 0.5
          unless on (policy) max by (policy) (last_over_time(holdfast_database_guessed[5m])) == 1
        or max by (policy) (last_over_time(holdfast_database_unknown[5m])) == 1 unless on (policy) holdfast_service_level_seconds_total
    for: 30m
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: Holdfast cannot tell whether the database tolerates the failures that its policy names."
      runbook: docs/alerts/HoldfastDataUnknown.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastDataUnknown"
  - alert: HoldfastDatabaseWithoutPolicy
    expr: |
      (max by (database_namespace) (holdfast_generated_left_out)
        or max by (database_namespace) (last_over_time(holdfast_generated_left_out[5m])) unless on () holdfast:leader:settled) > 0
    for: 15m
    labels:
      severity: warning
      namespace: "{{ $labels.database_namespace }}"
    annotations:
      summary: "Namespace {{ $labels.database_namespace }} is protected, but some workloads with data have no policy. Count: {{ $value }}."
      runbook: docs/alerts/HoldfastDatabaseWithoutPolicy.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastDatabaseWithoutPolicy"
  - alert: HoldfastRequiredPodRemote
    expr: |
      (max by (database_namespace) (holdfast_locality_required_remote_pods)
        or max by (database_namespace) (last_over_time(holdfast_locality_required_remote_pods[5m])) unless on () holdfast:leader:settled) > 0
    for: 30m
    labels:
      severity: warning
      namespace: "{{ $labels.database_namespace }}"
    annotations:
      summary: "Namespace {{ $labels.database_namespace }} has pods with locality Required on nodes without a current copy of their volume. Count: {{ $value }}."
      runbook: docs/alerts/HoldfastRequiredPodRemote.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastRequiredPodRemote"
  - alert: HoldfastPodsStayRemote
    expr: |
      (max by (database_namespace) (holdfast_locality_left_remote_pods)
        or max by (database_namespace) (last_over_time(holdfast_locality_left_remote_pods[5m])) unless on () holdfast:leader:settled) > 0
    for: 1d
    labels:
      severity: warning
      namespace: "{{ $labels.database_namespace }}"
    annotations:
      summary: "For a day, namespace {{ $labels.database_namespace }} has had remote pods that Holdfast will not move. Count: {{ $value }}."
      runbook: docs/alerts/HoldfastPodsStayRemote.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastPodsStayRemote"
  - alert: HoldfastHintKeepsNode
    expr: max by (marked_pod, drifted_node) (last_over_time(holdfast_autoscaler_kept_nodes[5m])) == 1
    for: 1h
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.marked_pod }}'
    annotations:
      summary: "Karpenter does not replace the drifted node {{ $labels.drifted_node }}, because {{ $labels.marked_pod }} may not be evicted."
      runbook: docs/alerts/HoldfastHintKeepsNode.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastHintKeepsNode"
  - alert: HoldfastGenerationFailing
    expr: |
      (max by (database_namespace) (holdfast_generated_failing)
        or max by (database_namespace) (last_over_time(holdfast_generated_failing[5m])) unless on () holdfast:leader:settled) > 0
    for: 10m
    labels:
      severity: warning
      namespace: "{{ $labels.database_namespace }}"
    annotations:
      summary: "Namespace {{ $labels.database_namespace }} has generated policies that Holdfast cannot write. Count: {{ $value }}."
      runbook: docs/alerts/HoldfastGenerationFailing.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastGenerationFailing"
  - alert: HoldfastNeededReportStale
    expr: |
      (min by (policy) (holdfast_reports_fresh{needed="true"})
        or min by (policy) (last_over_time(holdfast_reports_fresh{needed="true"}[5m])) unless on () holdfast:leader:settled) == 0
    for: 2m
    labels:
      severity: critical
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: a DataReport is stale, failed or missing. Services routed by it miss failovers. If the policy requires reports, evictions are blocked."
      runbook: docs/alerts/HoldfastNeededReportStale.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastNeededReportStale"
  - alert: HoldfastReportStale
    expr: |
      (min by (policy) (holdfast_reports_fresh{needed="false"})
        or min by (policy) (last_over_time(holdfast_reports_fresh{needed="false"}[5m])) unless on () holdfast:leader:settled) == 0
    for: 15m
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: a DataReport is stale or failed, so Holdfast cannot see whether a database pod lags."
      runbook: docs/alerts/HoldfastReportStale.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastReportStale"
  - alert: HoldfastRoutingStuck
    expr: |
      (max by (policy) (holdfast_database_routing_conflict)
        or max by (policy) (last_over_time(holdfast_database_routing_conflict[5m])) unless on () holdfast:leader:settled) == 1
        or sum(rate(holdfast_routing_errors_total[1m])) > 0
    for: 3m
    labels:
      severity: critical
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ with $labels.policy }}{{ . }}: DataReports disagree about the database's leader.{{ else }}Holdfast cannot write routing labels on pods.{{ end }} A Service may send writes to the wrong pod, or to none."
      runbook: docs/alerts/HoldfastRoutingStuck.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastRoutingStuck"
  - alert: HoldfastAbsent
    expr: absent(holdfast_policies)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: Prometheus gets no metrics from Holdfast. While Holdfast is down, new pods of enforced policies wait.
      runbook: docs/alerts/HoldfastAbsent.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastAbsent"
  - alert: HoldfastNoLeader
    expr: sum(holdfast_leader) == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Holdfast has no leader. Policy statuses are not updated, and new policies do not affect new pods.
      runbook: docs/alerts/HoldfastNoLeader.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastNoLeader"
  - alert: HoldfastSchedulerMissing
    expr: max(holdfast_scheduler_missing) == 1
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: Holdfast's kube-scheduler is down, or the cluster's kube-scheduler cannot call Holdfast. New pods of enforced policies wait. Other pods are placed without Holdfast.
      runbook: docs/alerts/HoldfastSchedulerMissing.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerMissing"
  - alert: HoldfastSchedulerNotAsking
    expr: max(holdfast_scheduler_not_asking) == 1
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: The cluster's kube-scheduler places pods without Holdfast, ignoring policies and data locality.
      runbook: docs/alerts/HoldfastSchedulerNotAsking.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerNotAsking"
  - alert: HoldfastSchedulerUnchecked
    expr: min(holdfast_scheduler_probe_age_seconds) > 1800
    # The first probe after a long shutdown needs a moment.
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: For 30 minutes, Holdfast has been unable to check whether the cluster's kube-scheduler calls Holdfast.
      runbook: docs/alerts/HoldfastSchedulerUnchecked.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerUnchecked"
  - alert: HoldfastSchedulerMismatch
    expr: max(holdfast_scheduler_mismatch) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Holdfast's kube-scheduler is too old or too new for the cluster, so pods may stay Pending.
      runbook: docs/alerts/HoldfastSchedulerMismatch.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerMismatch"
  - alert: HoldfastCannotRead
    expr: max by (resource, namespace, exported_namespace) (holdfast_view_source_failing) == 1
    for: 5m
    labels:
      severity: warning
      namespace: "{{ or $labels.exported_namespace $labels.namespace }}"
    annotations:
      summary: Holdfast cannot read {{ $labels.resource }}.
      runbook: docs/alerts/HoldfastCannotRead.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastCannotRead"
  - alert: HoldfastExtenderErrors
    expr: sum by (outcome) (rate(holdfast_extender_requests_total{outcome!~"ok|no_policy|refused_all"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: kube-scheduler gets no decision from Holdfast ({{ $labels.outcome }}). Database pods wait, or start without Holdfast.
      runbook: docs/alerts/HoldfastExtenderErrors.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastExtenderErrors"
  - alert: HoldfastExtenderSlow
    expr: histogram_quantile(0.99, sum by (le) (rate(holdfast_extender_request_duration_seconds_bucket{verb!="preempt"}[5m]))) > 0.25
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Holdfast needs more than 250 ms for 1 % of kube-scheduler's calls.
      runbook: docs/alerts/HoldfastExtenderSlow.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastExtenderSlow"
  - alert: HoldfastPolicyRefused
    expr: |
      (max by (policy) (holdfast_database_policy_refused)
        or max by (policy) (last_over_time(holdfast_database_policy_refused[5m])) unless on () holdfast:leader:settled) == 1
    for: 10m
    labels:
      severity: warning
      namespace: '{{ reReplaceAll "/.*" "" $labels.policy }}'
      database: '{{ reReplaceAll ".*/" "" $labels.policy }}'
    annotations:
      summary: "{{ $labels.policy }}: the policy has an error, or the cluster cannot currently meet it."
      runbook: docs/alerts/HoldfastPolicyRefused.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastPolicyRefused"
  - alert: HoldfastHookErrors
    expr: sum by (outcome) (rate(holdfast_admission_requests_total{outcome=~"error|not_ready|deadline|shed|lost"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Some API server calls to Holdfast's webhooks fail ({{ $labels.outcome }}).
      runbook: docs/alerts/HoldfastHookErrors.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastHookErrors"
  - alert: HoldfastHooksUnreachable
    expr: max(holdfast_hooks_unreachable) == 1
    for: 2m
    # A new leader needs half a minute to say so again.
    keep_firing_for: 3m
    labels: {severity: critical}
    annotations:
      summary: The API server cannot reach Holdfast's webhooks. Pods of enforced policies cannot be created or evicted.
      runbook: docs/alerts/HoldfastHooksUnreachable.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastHooksUnreachable"
  - alert: HoldfastLowMemory
    expr: max(holdfast_memory_live_ratio >= 0.85)
    # An instance that has ended for lack of memory starts with little.
    keep_firing_for: 15m
    labels: {severity: warning}
    annotations:
      summary: A Holdfast pod has nearly filled its heap. Raise its memory limit before it stalls.
      runbook: docs/alerts/HoldfastLowMemory.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastLowMemory"
  - alert: HoldfastAuthorityFailing
    expr: max(holdfast_authority_failing) == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Holdfast's certificate authority has a fault. Current certificates still work, but their renewal may fail.
      runbook: docs/alerts/HoldfastAuthorityFailing.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastAuthorityFailing"
  - alert: HoldfastCertificateExpires
    expr: min by (listener) (holdfast_tls_certificate_expiry_seconds) - time() < 86400
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: The certificate of Holdfast's {{ $labels.listener }} listener expires in less than a day and was not renewed.
      runbook: docs/alerts/HoldfastCertificateExpires.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastCertificateExpires"
  # An instance that kube-scheduler has not called since the renewal still knows the old certificate, hence max.
  - alert: HoldfastSchedulerCertificateExpires
    expr: max(holdfast_tls_client_certificate_expiry_seconds{listener="extender"}) - time() < 7 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: kube-scheduler's client certificate for Holdfast expires in less than a week.
      runbook: docs/alerts/HoldfastSchedulerCertificateExpires.md
      runbook_url: "http://localhost:9445/runbook?alert=HoldfastSchedulerCertificateExpires"
# 30 days of a counter are too much for one query, so the first rule keeps a sum for every four minutes. Prometheus shows a value for five minutes after it was
# recorded, so the interval must be shorter. It must be as long as the range, so that every second counts once.
- name: holdfast-service-level
  interval: 4m
  rules:
  - record: holdfast:service_level_seconds:increase4m
    expr: sum by (policy, role, what, result) (increase(holdfast_service_level_seconds_total[4m]))
  - record: holdfast:started_seconds:sum30d
    expr: |
      sum by (policy, role, what) (sum_over_time(holdfast:service_level_seconds:increase4m{what=~"read|write", result!="fail"}[30d]))
        and on (policy, role, what) holdfast_service_level_seconds_total
  - record: holdfast:availability:ratio_30d
    expr: |
      sum by (policy, role, what) (sum_over_time(holdfast:service_level_seconds:increase4m{result="hold"}[30d]))
        / (sum by (policy, role, what) (sum_over_time(holdfast:service_level_seconds:increase4m[30d])) > 0)
        and on (policy, role, what) holdfast_service_level_seconds_total
