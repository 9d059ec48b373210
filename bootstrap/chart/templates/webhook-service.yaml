{{- if .Values.webhook.enabled }}
{{- $name := include "acko.name" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-webhook
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labels" . | nindent 4 }}
spec:
  # All replicas serve the webhook, not only the leader.
  selector:
    {{- include "acko.selector" . | nindent 4 }}
  ports:
    - name: https
      port: 443
      targetPort: {{ int .Values.webhook.port }}
{{- end }}
