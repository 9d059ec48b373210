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
        {{- if .Values.webhook.enabled }}
        - port: webhook
        {{- end }}
{{- end }}
