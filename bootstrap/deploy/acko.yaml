# Generated from the chart. To update it, run ChartTest with -Dpages.write=true.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aerospike-ce-kubernetes-operator
  namespace: "acko-system"
---
# Namespaced resources. Bound cluster-wide or in each watched namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-manager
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
  # their volumes are ready. Creates and deletes preflight pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  # Sets the readiness gate condition.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Read by name when the spec enables them. Their CRDs are optional.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, prometheusrules]
    verbs: [get, create, patch, delete]
  # Lists the Events of a StatefulSet, a PVC or a pod only while a pod cannot be created or started.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, list]
---
# Cluster-scoped resources.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-cluster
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
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aerospike-ce-kubernetes-operator-cluster
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aerospike-ce-kubernetes-operator-leader-election
  namespace: "acko-system"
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
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-leader-election
  namespace: "acko-system"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aerospike-ce-kubernetes-operator-leader-election
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"
---
# Aggregated into the built-in view, edit and admin roles. Templates are cluster-scoped, so
# changing them requires a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters, aerospikeclusters/status, aerospikeclusters/scale, aerospikeclustertemplates]
    verbs: [get, list, watch]
  - apiGroups: [acko.io]
    resources: [aerospikebackups, aerospikerestores, aerospikebackupschedules]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aerospike-ce-kubernetes-operator-edit
  labels:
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
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aerospike-ce-kubernetes-operator-manager
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aerospike-ce-kubernetes-operator-manager
subjects:
  - kind: ServiceAccount
    name: aerospike-ce-kubernetes-operator
    namespace: "acko-system"
---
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
          image: "acko:0.1.0"
          imagePullPolicy: IfNotPresent
          args: [run]
          env:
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
            httpGet:
              path: /healthz
              port: telemetry
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /healthz
              port: telemetry
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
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
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
---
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
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: aerospike-ce-kubernetes-operator-mutating
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
webhooks:
  - name: maerospikecluster.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /mutate-acko-io-v1alpha1-aerospikecluster}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: maerospikeclustertemplate.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /mutate-acko-io-v1alpha1-aerospikeclustertemplate}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: aerospike-ce-kubernetes-operator-validating
  labels:
    app.kubernetes.io/name: aerospike-ce-kubernetes-operator
webhooks:
  - name: vaerospikecluster.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikecluster}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclusters, aerospikeclusters/scale]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: daerospikecluster.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikecluster}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [aerospikeclusters]
    # Called only for protected clusters, so other deletions do not depend on the webhook.
    matchConditions:
      - name: is-protected
        expression: >-
          has(oldObject.spec.lifecycle) && has(oldObject.spec.lifecycle.deletionProtection)
          && oldObject.spec.lifecycle.deletionProtection && !has(oldObject.metadata.deletionTimestamp)
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikebackup.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikebackup}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackups]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikerestore.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikerestore}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikerestores]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikebackupschedule.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikebackupschedule}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikebackupschedules]
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
  - name: vaerospikeclustertemplate.kb.io
    clientConfig: {service: {name: aerospike-ce-kubernetes-operator-webhook, namespace: "acko-system", port: 443, path: /validate-acko-io-v1alpha1-aerospikeclustertemplate}}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [aerospikeclustertemplates]
    # Skipped during deletion, so that finalizers can be removed while the webhook is down.
    matchConditions:
      - name: is-not-on-its-way-out
        expression: "!has(object.metadata.deletionTimestamp)"
    failurePolicy: Fail
    sideEffects: None
    timeoutSeconds: 10
    admissionReviewVersions: [v1]
