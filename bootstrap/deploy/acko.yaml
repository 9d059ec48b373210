# Generated from bootstrap/chart. To update it, run ChartFilesTest with -Dpages.write=true.
---
# Source: acko/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aerospike-ce-kubernetes-operator
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aerospike-ce-kubernetes-operator

---
# Source: acko/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aerospike-ce-kubernetes-operator
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
---
# Source: acko/templates/rbac.yaml
# Namespaced resources. Bound cluster-wide or in each watched namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-manager
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [acko.io]
    resources: [aerospikeclusters/status]
    verbs: [patch]
  - apiGroups: [acko.io]
    resources: [aerospikeclusters/finalizers]
    verbs: [update]
  # The patch removes the force-reconcile annotation.
  - apiGroups: [acko.io]
    resources: [aerospikebackups, aerospikerestores, aerospikebackupschedules]
    verbs: [list, watch, patch]
  - apiGroups: [acko.io]
    resources: [aerospikebackups/status, aerospikerestores/status, aerospikebackupschedules/status]
    verbs: [patch]
  # A schedule creates and deletes its backups, and a cluster the restore for spec.bootstrap.
  - apiGroups: [acko.io]
    resources: [aerospikebackups, aerospikerestores]
    verbs: [create, delete]
  - apiGroups: [acko.io]
    resources: [aerospikerestores]
    verbs: [get]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, delete]
  - apiGroups: [""]
    resources: [configmaps, services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # Used only if Cilium is installed.
  - apiGroups: [cilium.io]
    resources: [ciliumnetworkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # StatefulSets create the PVCs. The operator labels, annotates, expands and deletes them.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  # Deletes crashed or lost pods, and annotates pods after a dynamic configuration change or when
  # their volumes are ready. Creates and deletes preflight pods, and checks in a dry run that a
  # pod could be created again.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  # Sets the readiness gate condition.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  # Changes CPU and memory without a restart.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Read by name when the spec enables them. Their CRDs are optional.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, prometheusrules]
    verbs: [get, create, patch, delete]
  # Holds back a change for which a ResourceQuota has no room.
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
  # Lists the Events of a StatefulSet, a PVC or a pod only while a pod cannot be created or started.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, list]
---
# Source: acko/templates/rbac.yaml
# Cluster-scoped resources.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-cluster
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclustertemplates]
    verbs: [list, watch]
  # Reads the external address and the health of a pod's Kubernetes node.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  # Finds the Kubernetes nodes on which a pod and its volumes can be rescheduled.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # Holds back a change to a PriorityClass that does not exist.
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get]
  # Sets the caBundle of the operator's own webhook configurations.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations]
    resourceNames: ["aerospike-ce-kubernetes-operator-mutating"]
    verbs: [get, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: ["aerospike-ce-kubernetes-operator-validating"]
    verbs: [get, patch]
---
# Source: acko/templates/rbac.yaml
# Aggregated into the built-in view, edit and admin roles. Templates are cluster-scoped, so
# changing them requires a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-view
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters, aerospikeclusters/status, aerospikeclusters/scale, aerospikeclustertemplates]
    verbs: [get, list, watch]
  - apiGroups: [acko.io]
    resources: [aerospikebackups, aerospikerestores, aerospikebackupschedules]
    verbs: [get, list, watch]
---
# Source: acko/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-edit
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters, aerospikeclusters/scale, aerospikeclustertemplates]
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: [acko.io]
    resources: [aerospikebackups, aerospikerestores, aerospikebackupschedules]
    verbs: [create, update, patch, delete, deletecollection]

---
# Source: acko/templates/rbac-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-manager
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aerospike-ce-kubernetes-operator-manager
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"

---
# Source: acko/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-cluster
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aerospike-ce-kubernetes-operator-cluster
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"
---
# Source: acko/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aerospike-ce-kubernetes-operator-leader-election
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # The webhook certificate Secret. RBAC cannot restrict create by name.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: ["aerospike-ce-kubernetes-operator-webhook-keys"]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
# Source: acko/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-leader-election
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aerospike-ce-kubernetes-operator-leader-election
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"
---
# Source: acko/templates/metrics.yaml
apiVersion: v1
kind: Service
metadata:
  name: aerospike-ce-kubernetes-operator-metrics
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
spec:
  selector:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
  ports:
    - name: telemetry
      port: 8080
      targetPort: telemetry

---
# Source: acko/templates/webhook-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: aerospike-ce-kubernetes-operator-webhook
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
spec:
  # All replicas serve the webhook, not only the leader.
  selector:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
  ports:
    - name: https
      port: 443
      targetPort: 9443

---
# Source: acko/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aerospike-ce-kubernetes-operator
  namespace: "acko-system"
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aerospike-ce-kubernetes-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aerospike-ce-kubernetes-operator
      annotations:
        # ACKO_JOB_IMAGE reads it from here, where kustomize can replace it with the image.
        acko.io/job-image: "acko:0.3.0"
    spec:
      serviceAccountName: aerospike-ce-kubernetes-operator
      terminationGracePeriodSeconds: 35
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aerospike-ce-kubernetes-operator
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: manager
          image: "acko:0.3.0"
          imagePullPolicy: IfNotPresent
          args: [run]
          env:
            - name: ACKO_JOB_IMAGE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['acko.io/job-image']
            - name: ACKO_LEASE_NAMESPACE
              value: "acko-system"
            - name: ACKO_WEBHOOK_NAME
              value: "aerospike-ce-kubernetes-operator"
            - name: ACKO_WEBHOOK
              value: "self-managed"
            - name: ACKO_WEBHOOK_PORT
              value: "9443"
            - name: ACKO_TELEMETRY_PORT
              value: "8080"
          ports:
            - name: telemetry
              containerPort: 8080
            - name: webhook
              containerPort: 9443
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /healthz
              port: telemetry
            periodSeconds: 1
            timeoutSeconds: 5
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /healthz
              port: telemetry
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: telemetry
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}

---
# Source: acko/templates/webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: aerospike-ce-kubernetes-operator-mutating
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: maerospikecluster.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /mutate-acko-io-v1alpha1-aerospikecluster
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: maerospikeclustertemplate.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /mutate-acko-io-v1alpha1-aerospikeclustertemplate
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
---
# Source: acko/templates/webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: aerospike-ce-kubernetes-operator-validating
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
  annotations:
    admissions.enforcer/disabled: "true"
webhooks:
  - name: vaerospikecluster.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikecluster
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters, aerospikeclusters/scale]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikeclustertemplate.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikeclustertemplate
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikebackup.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikebackup
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackups]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikerestore.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikerestore
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikerestores]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: vaerospikebackupschedule.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikebackupschedule
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackupschedules]
        scope: "*"
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-only-finalized
        expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
  - name: daerospikecluster.kb.io
    clientConfig:
      service:
        name: aerospike-ce-kubernetes-operator-webhook
        namespace: "acko-system"
        port: 443
        path: /validate-acko-io-v1alpha1-aerospikecluster
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [aerospikeclusters]
        scope: "*"
    # Called only for protected clusters, so other deletions do not depend on the webhook.
    matchConditions:
      - name: is-protected
        expression: >-
          has(oldObject.spec.lifecycle) && has(oldObject.spec.lifecycle.deletionProtection)
          && oldObject.spec.lifecycle.deletionProtection && !has(oldObject.metadata.deletionTimestamp)
