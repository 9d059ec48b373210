# values.schema.json rejects unknown keys. The comments that start with "--" become the reference in README.md.

image:
  # -- The operator image, without a tag. A released chart sets it; a chart from the source repository requires it.
  repository: ""
  # -- The image tag. Empty means the chart's `appVersion`.
  tag: ""
  # -- The image digest, as `sha256:...`. If `tag` and `digest` are empty, a released chart uses the digest of its release.
  digest: ""
  # -- The image pull policy.
  pullPolicy: IfNotPresent
# -- Pull secrets for the operator image, as `[{name: NAME}]`. Database pods and backup Jobs run it too, with the pull secrets of their cluster.
imagePullSecrets: []

# -- The number of operator pods. One is the leader, and all serve the webhook.
replicaCount: 2

# -- Replaces the chart's name in the names of the objects.
nameOverride: ""
# -- The name of the objects. Empty means `RELEASE-acko`, or `RELEASE` if it contains `acko`.
fullnameOverride: ""
# -- Labels of the operator's objects and pods. The CRDs and the cluster do not get them.
commonLabels: {}

crds:
  # -- Installs and upgrades the CRDs. `helm uninstall` keeps them, because deleting a CRD deletes every cluster.
  install: true
  # -- Annotations of the CRDs.
  # @default -- Argo CD and Flux never delete the CRDs
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false,ServerSideApply=true
    kustomize.toolkit.fluxcd.io/prune: disabled

rbac:
  # -- Lets the built-in roles `edit` and `admin` write clusters, backups, restores and schedules, which grants more than creating pods (see `SECURITY.md`).
  # If `false`, give a team access with two RoleBindings in its namespace, to the chart's ClusterRoles whose names end in `-edit` and `-view`. A ClusterRoleBinding would also let the team write templates.
  aggregateToEditAndAdmin: true

serviceAccount:
  # -- Annotations of the operator's ServiceAccount.
  annotations: {}

# -- The namespaces to watch, which must exist. Empty means all. Namespaced permissions are granted only in these.
# A release with `namespaces` uses its own Lease. To avoid two leaders, set
# `replicaCount: 0` before you add the first namespace or remove the last.
namespaces: []

# -- Options of `acko run` without the dashes, such as `log-level: debug` or `status-page-port: 8090`. The chart sets
# `kubeconfig`, `namespace`, `lease-name`, `lease-namespace`, `telemetry-port` and the webhook's options.
settings: {}

# -- More environment variables, such as `OTEL_EXPORTER_OTLP_ENDPOINT: http://collector:4317`. For `ACKO_*`, use `settings`.
env: {}

webhook:
  # -- Rejects an invalid resource when it is applied. Without the webhook, the status reports the error.
  enabled: true
  # -- The port of the pod that the API server calls. Use 10250 on private GKE clusters.
  port: 9443
  # -- A Secret in the release namespace, for example from cert-manager, with `ca.crt`, and with `tls.crt` and `tls.key`
  # for `NAME-webhook.NAMESPACE.svc`. If it is empty, the operator creates and rotates its own certificates.
  existingSecret: ""
  # -- Annotations of both webhook configurations.
  # @default -- AKS does not rewrite the namespace selector
  annotations:
    admissions.enforcer/disabled: "true"

telemetry:
  # -- The port of the metrics and the probes.
  port: 8080

serviceMonitor:
  # -- Creates a ServiceMonitor for the operator's metrics. It needs the Prometheus Operator.
  enabled: false
  # -- The scrape interval. Empty means the default of Prometheus.
  interval: ""
  # -- The scrape timeout. Empty means the default of Prometheus.
  scrapeTimeout: ""
  # -- Labels by which Prometheus selects the ServiceMonitor.
  additionalLabels: {}

prometheusRule:
  # -- Creates a PrometheusRule with the operator's alerts. With `serviceMonitor.enabled`, `AerospikeOperatorDown` checks
  # this release. Otherwise it fires only if no operator is scraped.
  enabled: false
  # -- Labels by which Prometheus selects the PrometheusRule.
  additionalLabels: {}

grafanaDashboard:
  # -- Creates a ConfigMap with the operator's dashboard, for the Grafana sidecar.
  enabled: false
  # -- The label by which the sidecar selects the ConfigMap.
  sidecarLabel: grafana_dashboard
  # -- The value of that label.
  sidecarLabelValue: "1"
  # -- The Grafana folder, as the annotation `grafana_folder`.
  folder: ""

networkPolicy:
  # -- Allows ingress to the operator only on the webhook and telemetry ports. Egress is not restricted.
  enabled: false
  # -- NetworkPolicy peers that may reach the metrics and the probes; all if empty. The kubelet always may. The status page is reachable only by port forwarding.
  metricsClients: []
  # -- NetworkPolicy peers that may reach the webhook, such as the `ipBlock` of the API servers; all if empty.
  webhookClients: []

podDisruptionBudget:
  # -- Creates a PDB for the operator's pods.
  enabled: true
  # -- The number or percentage of operator pods that a drain may evict at once.
  maxUnavailable: 1

# -- The resources of the operator, enough for 200 small clusters. A CPU limit slows down its start.
# @default -- 100m CPU, 256Mi memory, limit 512Mi
resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 512Mi

# -- The security context of the pod. It has no user, so that OpenShift can assign one. The image runs as 65532.
# @default -- non-root, default seccomp profile
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault
# -- The security context of the container. The defaults meet the restricted Pod Security Standard.
# @default -- read-only root, no capabilities
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# -- The startup probe. Your fields are merged with the defaults, and `null` removes a probe.
# @default -- `/healthz`, for up to 300 s
startupProbe:
  httpGet:
    path: /healthz
    port: telemetry
  periodSeconds: 1
  timeoutSeconds: 5
  failureThreshold: 300
# -- The liveness probe.
# @default -- `/healthz`, fails after 60 s
livenessProbe:
  httpGet:
    path: /healthz
    port: telemetry
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
# -- The readiness probe.
# @default -- `/readyz`, every 5 s
readinessProbe:
  httpGet:
    path: /readyz
    port: telemetry
  periodSeconds: 5
  timeoutSeconds: 5

# -- Runs the operator in the node's network, for a control plane that cannot reach pod IPs, such as EKS with an overlay network.
# Each replica needs its own node, on which `webhook.port` and `telemetry.port` are free. An upgrade stops a pod before it starts the next.
hostNetwork: false
# -- Must cover a 5 s `preStop` delay, which drains webhook traffic, and `settings.shutdown-grace-period`.
terminationGracePeriodSeconds: 35
# -- The PriorityClass of the operator's pods.
priorityClassName: ""
# -- The node selector of the operator's pods.
nodeSelector: {}
# -- The tolerations of the operator's pods.
tolerations: []
# -- The affinity of the operator's pods.
affinity: {}
# -- The topology spread constraints of the operator's pods. Empty prefers different nodes.
topologySpreadConstraints: []
# -- Annotations of the operator's pods.
podAnnotations: {}
# -- Labels of the operator's pods.
podLabels: {}
# -- More containers in the operator's pods, such as an authenticating proxy for the status page.
extraContainers: []
# -- Volumes for `extraContainers`.
extraVolumes: []

cluster:
  # -- Creates an AerospikeCluster in the release namespace. `helm uninstall` keeps it.
  # Enable it after the operator is running, because the CRD must exist and the webhook validates it.
  # Its pods and backup Jobs can use the operator's ServiceAccount, so a user who may edit it gains the operator's permissions.
  # In production, create clusters in other namespaces.
  enabled: false
  # -- The name of the cluster.
  name: aerospike
  # -- The spec of the cluster.
  spec: {}
