# Generated from the Helm chart.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{name}}-manager
  labels:
    app.kubernetes.io/name: {{name}}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{name}}-manager
subjects:
  - kind: ServiceAccount
    name: {{name}}
    namespace: "{{namespace}}"
