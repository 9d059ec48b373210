{{- if .Values.prometheusRule.enabled }}
{{- $rule := include "acko.filled" (list . "alerts.yaml" "") }}
{{- if .Values.serviceMonitor.enabled }}
{{- /* The target labels are known only with the chart's ServiceMonitor. */}}
{{- $own := printf "absent(acko_build_info{namespace=%q,job=\"%s-metrics\"})" .Release.Namespace (include "acko.name" .) }}
{{- $rule = replace "absent(acko_build_info)" $own $rule }}
{{- end }}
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
