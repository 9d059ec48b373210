{{- if .Values.networkPolicy.enabled }}
# Nothing is held back on the way out: it speaks to the API server and to every server of every cluster.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.selector" . | nindent 4 }}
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
