{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels:
      {{- include "acko.selector" . | nindent 6 }}
{{- end }}
