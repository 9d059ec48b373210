apiVersion: v1
kind: Service
metadata:
  name: {{ include "acko.name" . }}-metrics
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "acko.selector" . | nindent 4 }}
  ports:
    - name: telemetry
      port: {{ int .Values.telemetry.port }}
      targetPort: telemetry
{{- if .Values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labelsWith" (list . .Values.serviceMonitor.additionalLabels) | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "acko.selector" . | nindent 6 }}
  endpoints:
    - port: telemetry
      {{- with .Values.serviceMonitor.interval }}
      interval: {{ . | quote }}
      {{- end }}
      {{- with .Values.serviceMonitor.scrapeTimeout }}
      scrapeTimeout: {{ . | quote }}
      {{- end }}
{{- end }}
