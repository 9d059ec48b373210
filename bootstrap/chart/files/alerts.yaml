# Generated from the output of acko alerts.
spec:
  groups:
    - name: acko.operator
      rules:
        - alert: AerospikeOperatorDown
          expr: absent(acko_build_info)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: The operator is down
            description: 'Prometheus cannot scrape any operator replica. Check that the operator is running and reachable.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatordown'
        - alert: AerospikeOperatorNoLeader
          expr: max by (namespace, job) (acko_leader) == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: The operator has no leader
            description: 'No replica of {{ $labels.job }} holds the Lease, so no cluster is being reconciled.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatornoleader'
        - alert: AerospikeOperatorPodRestarts
          expr: changes(process_start_time_seconds[1h]) > 3 and on (job, instance) acko_build_info
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The operator restarts repeatedly
            description: '{{ $labels.instance }} has restarted {{ $value }} times in the last hour.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorpodrestarts'
        - alert: AerospikeOperatorHighMemory
          expr: |-
            sum by (job, instance) (jvm_memory_pool_collection_used_bytes{pool=~".*(Tenured|Old).*"})
              / sum by (job, instance) (jvm_memory_pool_collection_max_bytes{pool=~".*(Tenured|Old).*"}) > 0.9
            and on (job, instance) acko_build_info
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The operator is low on memory
            description: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its old-generation heap after garbage collection. Raise its memory limit.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorhighmemory'
        - alert: AerospikeOperatorQueueStalled
          expr: acko_queue_overdue_seconds > 60
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: The reconcile queue is stalled
            description: 'A due reconcile has been waiting to start for {{ $value | humanizeDuration }}.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorqueuestalled'
        - alert: AerospikeOperatorSlowReconcile
          expr: |-
            histogram_quantile(0.99, sum by (job, instance, le) (
              rate(controller_runtime_reconcile_time_seconds_bucket{controller="aerospikecluster"}[10m]))) > 30
            and on (job, instance) acko_build_info
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Reconciles are slow
            description: 'The 99th percentile of the reconcile duration is {{ $value | humanizeDuration }}.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorslowreconcile'
        - alert: AerospikeOperatorWatchStale
          expr: max by (job, instance, kind) (acko_watch_age_seconds) > 900
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: An informer cache is stale
            description: 'The {{ $labels.kind }} cache has not been confirmed current for {{ $value | humanizeDuration }}. The API server is unreachable or the watch has stalled.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorwatchstale'
        - alert: AerospikeOperatorForbidden
          expr: 'sum by (verb, resource) (rate(acko_api_requests_total{code="403"}[10m])) > 0'
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The API server denies requests of the operator
            description: 'The API server denies {{ $labels.verb }} on {{ $labels.resource }}. A permission is missing, or a quota or an admission policy forbids the request.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorforbidden'
        - alert: AerospikeOperatorApiErrors
          expr: |-
            sum by (job) (rate(acko_api_requests_total{code=~"429|5..|none"}[10m]))
              / sum by (job) (rate(acko_api_requests_total[10m])) > 0.1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: API server requests are failing
            description: '{{ $value | humanizePercentage }} of the requests of the operator failed, were throttled or got no response.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorapierrors'
        - alert: AerospikeOperatorWebhookCertificateExpiring
          expr: |-
            min by (certificate) (
              acko_webhook_certificate_expiry_timestamp_seconds - time()
                < clamp_max(acko_webhook_certificate_lifetime_seconds / 10, 30 * 86400))
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: A webhook certificate expires soon
            description: 'The {{ $labels.certificate }} certificate expires in {{ $value | humanizeDuration }} and has not been renewed.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorwebhookcertificateexpiring'
    - name: acko.clusters
      rules:
        - alert: AerospikeCircuitBreakerOpen
          # Half-open counts too, so that a trial does not resolve the alert.
          expr: max by (namespace, exported_namespace, name) (acko_circuit_breaker_state) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: The circuit breaker is open
            description: 'The operator cannot apply the spec of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }}. See the CircuitBreakerOpen condition for the cause and the fix.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikecircuitbreakeropen'
        - alert: AerospikeOperatorReconcileErrors
          # Only failures that no other alert reports, such as those of the status write.
          expr: |-
            sum by (namespace, exported_namespace, name) (increase(acko_reconcile_errors_total[10m])) > 0
            unless max by (namespace, exported_namespace, name) (
              acko_circuit_breaker_state > 0
              or acko_cluster_problem{severity!="info",reason=~"ReconcileError|MonitoringFailed|ProtectionDegraded"})
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: Reconciles fail repeatedly
            description: 'Reconciles of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} keep failing. The log of the operator has the error.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeoperatorreconcileerrors'
        - alert: AerospikeReconcileOverdue
          expr: |-
            time() - max by (namespace, exported_namespace, name) (
              acko_next_reconcile_timestamp_seconds unless on (job, instance) acko_queue_overdue_seconds > 60) > 300
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A reconcile is overdue
            description: 'The reconcile of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} was due {{ $value | humanizeDuration }} ago.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikereconcileoverdue'
        - alert: AerospikeClusterPodsMissing
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_ready_pods) < max by (namespace, exported_namespace, name) (acko_cluster_desired_pods)
            unless max by (namespace, exported_namespace, name) (
              acko_cluster_phase == 9 or acko_cluster_phase == 10 or acko_cluster_phase == 13
              or acko_cluster_problem{reason=~"PlannedChange|Resuming"})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: Fewer pods are ready than desired
            description: 'Only {{ $value }} pods of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} are ready.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclusterpodsmissing'
        - alert: AerospikeClusterSplit
          # The cluster size would miss equal halves, because they report the same one.
          expr: max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="MemberSplit"}) == 1
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: The Aerospike nodes do not form one cluster
            description: 'The Aerospike nodes of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} have split, and each part accepts writes. Repair the network, and delete no pod.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclustersplit'
        - alert: AerospikeMigrationsStuck
          expr: |-
            min_over_time(acko_cluster_migrating_partitions[30m]) > 0
            and changes(acko_cluster_migrating_partitions[30m]) == 0
            and acko_cluster_migrating_partitions offset 30m
            unless on (namespace, exported_namespace, name) acko_cluster_problem{reason=~"MigrationsHeld|MigrationsHeldTooLong"}
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Migrations are stuck
            description: '{{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has {{ $value }} partitions left to migrate and has made no progress for 30 minutes.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikemigrationsstuck'
        - alert: AerospikeClusterFailed
          expr: |-
            max by (namespace, exported_namespace, name, reason) (acko_cluster_problem{severity="critical",reason!~"PermanentError|ConsecutiveFailures|MemberSplit"}) == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: Records are lost or unavailable, or writes are rejected
            description: '{{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has the problem {{ $labels.reason }}. Run acko status for the cause and the action.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclusterfailed'
        - alert: AerospikeClusterDegraded
          expr: |-
            max by (namespace, exported_namespace, name, reason) (acko_cluster_problem{severity="warning",reason!~"PermanentError|ConsecutiveFailures|MemberSplit|NoRoomForNodeLoss|MigrationsHeldTooLong|DeletedRecordsMayHaveReturned"}) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: A cluster has a problem that needs a person
            description: '{{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has the problem {{ $labels.reason }}. Run acko status for the cause and the action.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclusterdegraded'
        - alert: AerospikeNoRoomForNodeLoss
          # It can last for months. With its own name, a silence for it hides no other problem.
          expr: max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="NoRoomForNodeLoss"}) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The loss of one node would stop writes
            description: 'The other nodes of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} have no room for the records of a lost node. Run acko status for the action.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikenoroomfornodeloss'
        - alert: AerospikeMigrationsHeldTooLong
          expr: max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="MigrationsHeldTooLong"}) == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A pod stays away, and its records lack a replica
            description: 'The other nodes of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} have no room for the records of an absent pod, so another failure can make records unavailable or lose them. Bring the pod back, or add a pod. Run acko status for the details.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikemigrationsheldtoolong'
        - alert: AerospikeDeletedRecordsMayHaveReturned
          expr: max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="DeletedRecordsMayHaveReturned"}) == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: Deleted records may have returned
            description: 'A server of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has started from files that may still have deleted records. Run acko status for the command that acknowledges this.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikedeletedrecordsmayhavereturned'
        - alert: AerospikeDataAtRisk
          expr: max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="NodesLost"}) == 1
          for: 30m
          labels: {severity: critical}
          annotations:
            summary: Another node failure could lose data
            description: 'An Aerospike node of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has left, and the cluster is not stable again. See the DataAtRisk condition.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikedataatrisk'
        - alert: AerospikeBackupTooOld
          # The deadline follows from the schedule, so the rule fits hourly and weekly backups.
          expr: |-
            time() - max by (namespace, exported_namespace, name, schedule) (acko_backup_schedule_deadline_timestamp_seconds) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: The last backup is too old
            description: 'Schedule {{ $labels.schedule }} should have completed a backup of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} {{ $value | humanizeDuration }} ago. Run kubectl describe aerospikebackupschedule for the cause.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikebackuptooold'
        - alert: AerospikeBackupScheduleNotReady
          expr: |-
            max by (namespace, exported_namespace, name, schedule) (acko_backup_schedule_ready) == 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A backup schedule is not ready
            description: 'Schedule {{ $labels.schedule }} of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} is not ready. Run kubectl describe aerospikebackupschedule for the cause.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikebackupschedulenotready'
        - alert: AerospikeClusterPausedLong
          expr: |-
            time() - max by (namespace, exported_namespace, name) (acko_cluster_paused_timestamp_seconds > 0) > 86400
          for: 0m
          labels: {severity: info}
          annotations:
            summary: Reconciliation has been paused for over a day
            description: '{{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has been paused for {{ $value | humanizeDuration }}.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclusterpausedlong'
        - alert: AerospikeClusterDeletionStuck
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_phase) == 10
            unless max by (namespace, exported_namespace, name) (acko_cluster_problem{reason="DeletionProtected"})
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: A cluster deletion is stuck
            description: 'The deletion of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has not finished after 30 minutes. See status.phaseReason.'
            runbook_url: 'https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md#aerospikeclusterdeletionstuck'
