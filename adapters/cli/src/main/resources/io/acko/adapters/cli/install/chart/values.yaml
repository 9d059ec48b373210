# Every value with what it is without being given; values.schema.json refuses all others.

nameOverride: ""
fullnameOverride: ""

# Definitions of the custom resources; they stay when the release is taken away, and with them every cluster.
crds:
  install: true

# One leads, the others wait and answer the webhook.
replicaCount: 2

image:
  # Where your registry has the image that the project builds.
  repository: acko
  # The version of the chart's application if empty.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

serviceAccount:
  annotations: {}

# Namespaces to watch; all if empty. With some, the role is bound in those only.
# With these or a selector a release has a lease of its own. So that two never lead at once, go by way of
# replicaCount: 0 when a release that runs gets the first of them or loses the last.
namespaces: []

# Labels of the clusters to look after, such as shard=west; all if empty. So several releases share a fleet:
# no cluster may have two, the definitions come with one of them, and so does the webhook, which answers for all.
selector: ""

# Settings of `acko run --help` by their options' names, such as log-level: debug, or status-page-port: 8090
# for a page on all clusters that `kubectl port-forward` leads to. Not those that the chart decides: kubeconfig,
# namespace, selector, lease-name, lease-namespace, telemetry-port, and all that begin with webhook.
settings: {}

# Variables that others read, such as OTEL_EXPORTER_OTLP_ENDPOINT: http://collector:4317 for traces; no ACKO_*.
env: {}

webhook:
  enabled: true
  port: 9443
  # A Secret of the release's namespace, as cert-manager keeps one: tls.crt and tls.key for the Service
  # NAME-webhook.NAMESPACE.svc, and ca.crt, which the API server is made to trust. If empty the operator makes its own.
  existingSecret: ""

telemetry:
  port: 8080

serviceMonitor:
  enabled: false
  interval: ""
  scrapeTimeout: ""
  additionalLabels: {}

# What Prometheus is to warn of: what `acko alerts` prints. With serviceMonitor, AerospikeOperatorDown is about this
# release alone; without it, any operator that is scraped keeps it silent.
prometheusRule:
  enabled: false
  additionalLabels: {}

# What `acko dashboard` prints, where Grafana's sidecar finds it by a label.
grafanaDashboard:
  enabled: false
  sidecarLabel: grafana_dashboard
  sidecarLabelValue: "1"
  folder: ""

# Lets nobody in but the API server's webhook calls, probes and scrapes, by port.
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

# For the first 5 the webhook goes on answering, until nobody is sent to it; then comes settings.shutdown-grace-period.
terminationGracePeriodSeconds: 35
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# Spread over hosts unless said otherwise.
topologySpreadConstraints: []
podAnnotations: {}
podLabels: {}

# A cluster beside the operator. Enable it once the operator runs, since its webhook judges it; it stays
# when the release is taken away. It bears the labels of selector; namespaces, if any, must name the release's.
cluster:
  enabled: false
  name: aerospike
  spec: {}
