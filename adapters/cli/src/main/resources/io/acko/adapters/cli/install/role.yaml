apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{name}}
  namespace: "{{namespace}}"
---
# What belongs to clusters, in namespaces: bound everywhere or in those that are watched.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-manager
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
  # Where the API server has them.
  - apiGroups: [cilium.io]
    resources: [ciliumnetworkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # Claims are made by StatefulSets; here they are labelled, told to be emptied, enlarged and, if
  # asked for, deleted.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  # A pod whose server does not run is deleted, one whose server took a setting is marked so, and
  # one that waits for its volumes is told to go on.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # The readiness gate of a pod is a condition in its status.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Looked up by name where the spec asks for them; their definitions need not be installed.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, prometheusrules]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
# What belongs to no namespace, templates among it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-cluster
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclustertemplates]
    verbs: [list, watch]
  # The address of a host for the outside, by the name of the host of a pod that waits for it.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  # Where else a pod could run that is to leave its node, and from where its volumes are reached.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # To keep the bundles of the webhook's own configurations, and to change no other.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations]
    resourceNames: ["{{name}}-mutating"]
    verbs: [get, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: ["{{name}}-validating"]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{name}}-cluster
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
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # The webhook's keys; a Secret that is not there yet has no name to be limited to.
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
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{name}}-leader-election
subjects:
  - kind: ServiceAccount
    name: {{name}}
    namespace: "{{namespace}}"
---
# For people, by Kubernetes' own roles: who has view, edit or admin has this too. Templates belong to no
# namespace, so only who has such a role everywhere may change them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters, aerospikeclusters/status, aerospikeclusters/scale, aerospikeclustertemplates]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{name}}-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [acko.io]
    resources: [aerospikeclusters, aerospikeclusters/scale, aerospikeclustertemplates]
    verbs: [create, update, patch, delete, deletecollection]
