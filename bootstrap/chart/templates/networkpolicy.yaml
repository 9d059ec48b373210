{{- if .Values.networkPolicy.enabled }}
# Egress is unrestricted: the operator connects to the API server and to every Aerospike node.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "acko.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: telemetry
      {{- with .Values.networkPolicy.metricsClients }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if .Values.webhook.enabled }}
    - ports:
        - port: webhook
      {{- with .Values.networkPolicy.webhookClients }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
