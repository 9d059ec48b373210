apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{name}}-manager
  namespace: "{{watched}}"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{name}}-manager
subjects:
  - kind: ServiceAccount
    name: {{name}}
    namespace: "{{namespace}}"
