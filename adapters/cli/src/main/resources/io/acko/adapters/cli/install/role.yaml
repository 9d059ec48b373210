# Generated from the Helm chart.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{name}}
  namespace: "{{namespace}}"
  labels:
    app.kubernetes.io/name: {{name}}
---
# Namespaced resources. Bound cluster-wide or in each watched namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-manager
  labels:
    app.kubernetes.io/name: {{name}}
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
# Cluster-scoped resources.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-cluster
  labels:
    app.kubernetes.io/name: {{name}}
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
    resourceNames: ["{{name}}-mutating"]
    verbs: [get, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: ["{{name}}-validating"]
    verbs: [get, patch]
---
# Aggregated into the built-in view, edit and admin roles. Templates are cluster-scoped, so
# changing them requires a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-view
  labels:
    app.kubernetes.io/name: {{name}}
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
  name: {{name}}-edit
  labels:
    app.kubernetes.io/name: {{name}}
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
  name: {{name}}-cluster
  labels:
    app.kubernetes.io/name: {{name}}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{name}}-cluster
subjects:
  - kind: ServiceAccount
    name: {{name}}
    namespace: "{{namespace}}"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{name}}-leader-election
  namespace: "{{namespace}}"
  labels:
    app.kubernetes.io/name: {{name}}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # The webhook certificate Secret. RBAC cannot restrict create by name.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: ["{{name}}-webhook-keys"]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{name}}-leader-election
  namespace: "{{namespace}}"
  labels:
    app.kubernetes.io/name: {{name}}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{name}}-leader-election
subjects:
  - kind: ServiceAccount
    name: {{name}}
    namespace: "{{namespace}}"
