{{- if .Values.prometheusRule.enabled }}
{{- $rule := include "acko.filled" (list . "alerts.yaml" "") }}
{{- with .Values.prometheusRule.additionalLabels }}
{{- $label := "    app.kubernetes.io/component: monitoring\n" }}
{{- $rule = replace $label (printf "%s%s\n" $label (toYaml . | indent 4)) $rule }}
{{- end }}
{{ $rule }}
{{- end }}
{{- if .Values.grafanaDashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "acko.name" . }}-dashboard
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.selector" . | nindent 4 }}
    {{ .Values.grafanaDashboard.sidecarLabel }}: {{ .Values.grafanaDashboard.sidecarLabelValue | quote }}
  {{- with .Values.grafanaDashboard.folder }}
  annotations:
    grafana_folder: {{ . | quote }}
  {{- end }}
data:
  acko.json: |-
{{ .Files.Get "manifest/dashboard.json" | trim | indent 4 }}
{{- end }}
