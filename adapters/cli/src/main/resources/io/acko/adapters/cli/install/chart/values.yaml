# Default values. values.schema.json rejects unknown keys.

nameOverride: ""
fullnameOverride: ""

# The CRDs are kept on uninstall, so no AerospikeCluster is deleted.
crds:
  install: true

# One replica is the leader. All replicas serve the webhook.
replicaCount: 2

image:
  # The operator image in your registry.
  repository: acko
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

serviceAccount:
  annotations: {}

# Namespaces to watch (default: all). The role is bound only in these.
# A release with namespaces or a selector uses its own Lease. To avoid two leaders, set
# replicaCount: 0 before you add the first of these values or remove the last.
namespaces: []

# Label selector for the clusters to manage, such as shard=west (default: all). When you shard
# across releases, selectors must not overlap. Install the CRDs and the webhook with one release only.
selector: ""

# Options of `acko run --help` without the dashes, such as log-level: debug or status-page-port: 8090.
# The chart sets kubeconfig, namespace, selector, lease-name, lease-namespace, telemetry-port and webhook*.
settings: {}

# Extra environment variables, such as OTEL_EXPORTER_OTLP_ENDPOINT: http://collector:4317. ACKO_* is not allowed.
env: {}

webhook:
  enabled: true
  port: 9443
  # A Secret in the release namespace, for example from cert-manager, with ca.crt, and tls.crt and tls.key
  # for NAME-webhook.NAMESPACE.svc. If empty, the operator creates its own certificates.
  existingSecret: ""
  # Annotations of both webhook configurations. On AKS, if `namespaces` is set, add
  # admissions.enforcer/disabled: "true", or AKS rewrites the namespace selector.
  annotations: {}

telemetry:
  port: 8080

serviceMonitor:
  enabled: false
  interval: ""
  scrapeTimeout: ""
  additionalLabels: {}

# The alerts of `acko alerts`. With serviceMonitor enabled, AerospikeOperatorDown checks this release.
# Otherwise it fires only if no operator is scraped.
prometheusRule:
  enabled: false
  additionalLabels: {}

# The dashboard of `acko dashboard`, in a ConfigMap labeled for the Grafana sidecar.
grafanaDashboard:
  enabled: false
  sidecarLabel: grafana_dashboard
  sidecarLabelValue: "1"
  folder: ""

# Allows ingress only to the webhook and telemetry ports.
networkPolicy:
  enabled: false

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 512Mi

# Covers a 5 s preStop delay, which drains webhook traffic, and settings.shutdown-grace-period.
terminationGracePeriodSeconds: 35
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# By default the replicas are spread across Kubernetes nodes.
topologySpreadConstraints: []
podAnnotations: {}
podLabels: {}

# An optional AerospikeCluster. Enable it after the operator is running, because the webhook validates it.
# It is kept on uninstall and gets the labels of selector. The release namespace must be watched.
cluster:
  enabled: false
  name: aerospike
  spec: {}
