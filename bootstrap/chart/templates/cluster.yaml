{{- if .Values.cluster.enabled }}
{{- if and .Values.namespaces (not (has .Release.Namespace .Values.namespaces)) }}
{{- fail (printf "cluster.enabled: the release namespace is not watched; add %s to namespaces" .Release.Namespace) }}
{{- end }}
{{- if not .Values.cluster.spec }}
{{- fail "cluster.enabled: cluster.spec is empty; specify the cluster" }}
{{- end }}
apiVersion: acko.io/v1alpha1
kind: AerospikeCluster
metadata:
  name: {{ .Values.cluster.name }}
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- toYaml .Values.cluster.spec | nindent 2 }}
{{- end }}
