# What to warn of, for the Prometheus operator; the groups alone are a rule file of Prometheus itself. Names of series
# are on METRICS.md. Every alert is shown to fire and to keep silent by OperatorAlertsTest, on Prometheus' own engine.
#
# Prometheus renames the label `namespace` of what it scrapes to `exported_namespace` unless told to honour it: both work.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{name}}
  namespace: "{{namespace}}"
  labels:
    app.kubernetes.io/name: {{name}}
    app.kubernetes.io/component: monitoring
spec:
  groups:
    - name: acko.operator
      rules:
        - alert: AerospikeOperatorDown
          expr: absent(acko_build_info)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No operator is scraped
            description: 'No operator{{ with $labels.job }} of {{ . }}{{ end }} answers scrapes: none runs, or Prometheus does not reach it.'
        - alert: AerospikeOperatorNoLeader
          expr: max by (namespace, job) (acko_leader) == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: No operator leads
            description: 'No process of {{ $labels.job }} holds the lease, so nothing is looked after.'
        - alert: AerospikeOperatorPodRestarts
          expr: changes(process_start_time_seconds[1h]) > 3 and on (job, instance) acko_build_info
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The operator restarts again and again
            description: '{{ $labels.instance }} has started {{ $value }} times within an hour.'
        - alert: AerospikeOperatorHighMemory
          expr: |-
            sum by (job, instance) (jvm_memory_pool_collection_used_bytes{pool=~".*(Tenured|Old).*"})
              / sum by (job, instance) (jvm_memory_pool_collection_max_bytes{pool=~".*(Tenured|Old).*"}) > 0.9
            and on (job, instance) acko_build_info
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The operator runs short of memory
            description: '{{ $value | humanizePercentage }} of what {{ $labels.instance }} may use is in use after a collection.'
        - alert: AerospikeOperatorQueueStalled
          expr: acko_queue_overdue_seconds > 60
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: Passes are due and do not start
            description: 'A cluster has waited {{ $value | humanizeDuration }} for its pass.'
        - alert: AerospikeOperatorSlowReconcile
          expr: |-
            histogram_quantile(0.99, sum by (job, instance, le) (
              rate(controller_runtime_reconcile_time_seconds_bucket{controller="aerospikecluster"}[10m]))) > 30
            and on (job, instance) acko_build_info
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Passes take long
            description: 'One pass of a hundred took more than {{ $value | humanizeDuration }}.'
        - alert: AerospikeOperatorReconcileErrors
          expr: sum by (kind, reason) (rate(acko_reconcile_failures_total[10m])) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: Passes fail again and again
            description: 'Passes fail with {{ $labels.reason }} ({{ $labels.kind }}); acko_reconcile_errors_total tells of which clusters.'
        - alert: AerospikeOperatorWatchStale
          expr: max by (job, instance, kind) (acko_watch_age_seconds) > 900
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The view of a kind is old
            description: 'Nothing has proven the cache of {{ $labels.kind }} for {{ $value | humanizeDuration }}: the API server does not answer, or a watch is dead.'
        - alert: AerospikeOperatorForbidden
          expr: 'sum by (verb, resource) (rate(acko_api_requests_total{code="403"}[10m])) > 0'
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The operator may not do what it has to
            description: 'It is refused to {{ $labels.verb }} {{ $labels.resource }}; acko rbac prints the rights it needs.'
        - alert: AerospikeOperatorApiErrors
          expr: |-
            sum by (job) (rate(acko_api_requests_total{code=~"429|5..|none"}[10m]))
              / sum by (job) (rate(acko_api_requests_total[10m])) > 0.1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The API server fails the operator
            description: '{{ $value | humanizePercentage }} of its requests were not answered, throttled or failed.'
        - alert: AerospikeOperatorWebhookCertificateExpiring
          expr: |-
            min by (certificate) (
              acko_webhook_certificate_expiry_timestamp_seconds - time()
                < clamp_max(acko_webhook_certificate_lifetime_seconds / 10, 30 * 86400))
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: A certificate of the webhook is not replaced
            description: 'The certificate {{ $labels.certificate }} ends in {{ $value | humanizeDuration }}; it should have been replaced by now.'
    - name: acko.clusters
      rules:
        - alert: AerospikeCircuitBreakerOpen
          expr: max by (namespace, exported_namespace, name) (acko_circuit_breaker_state) == 2
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: Automatic retries have stopped
            description: 'The operator has stopped trying for {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }}; the condition CircuitBreakerOpen says why and what to do.'
        - alert: AerospikeReconcileOverdue
          expr: |-
            time() - max by (namespace, exported_namespace, name) (acko_next_reconcile_timestamp_seconds) > 300
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A cluster is not looked after
            description: 'The operator should have looked after {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} {{ $value | humanizeDuration }} ago.'
        - alert: AerospikeClusterPodsMissing
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_ready_pods) < max by (namespace, exported_namespace, name) (acko_cluster_desired_pods)
            unless max by (namespace, exported_namespace, name) (
              acko_cluster_phase == 9 or acko_cluster_phase == 10 or acko_cluster_phase == 13)
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: Fewer pods are ready than wanted
            description: 'Only {{ $value }} pods of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} are ready.'
        - alert: AerospikeClusterSplit
          # Servers are not asked while the breaker is open.
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_as_size) == 0 and max by (namespace, exported_namespace, name) (acko_cluster_ready_pods) > 0
            unless max by (namespace, exported_namespace, name) (acko_circuit_breaker_state) == 2
            unless max by (namespace, exported_namespace, name) (
              acko_cluster_phase == 9 or acko_cluster_phase == 10 or acko_cluster_phase == 13)
          for: 10m
          labels: {severity: critical}
          annotations:
            summary: The servers are not one cluster
            description: 'The ready servers of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} do not agree on the size of their cluster, or do not answer.'
        - alert: AerospikeMigrationsStuck
          expr: |-
            min_over_time(acko_cluster_migrating_partitions[30m]) > 0
            and changes(acko_cluster_migrating_partitions[30m]) == 0
            and acko_cluster_migrating_partitions offset 30m
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Records have stopped moving
            description: '{{ $value }} partitions of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} are to be moved, and none was for half an hour.'
        - alert: AerospikeDisruptionOverdue
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_condition{type="DisruptionOverdue"}) == 1
          for: 0m
          labels: {severity: warning}
          annotations:
            summary: A change waits for the cluster to be whole
            description: 'A pod of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has waited for half an hour to be taken; the condition DisruptionBlocked says for what.'
        - alert: AerospikeConfigDegraded
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_condition{type="DynamicConfigDegraded"}) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Servers differ in a setting
            description: 'Servers of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} do not have the settings of the spec; the condition ConfigDegraded names them.'
        - alert: AerospikeDataAtRisk
          expr: |-
            max by (namespace, exported_namespace, name) (acko_cluster_condition{type="DataAtRisk"}) == 1
          for: 30m
          labels: {severity: critical}
          annotations:
            summary: Another loss may cost records
            description: 'A node of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has left and not all are at rest again; the condition DataAtRisk says more.'
        - alert: AerospikeClusterPausedLong
          expr: |-
            time() - max by (namespace, exported_namespace, name) (acko_cluster_paused_timestamp_seconds > 0) > 86400
          for: 0m
          labels: {severity: info}
          annotations:
            summary: A cluster is still paused
            description: '{{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has been paused for {{ $value | humanizeDuration }}.'
        - alert: AerospikeClusterDeletionStuck
          expr: max by (namespace, exported_namespace, name) (acko_cluster_phase) == 10
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: A cluster does not go
            description: 'The deletion of {{ if $labels.exported_namespace }}{{ $labels.exported_namespace }}{{ else }}{{ $labels.namespace }}{{ end }}/{{ $labels.name }} has not come to its end.'
