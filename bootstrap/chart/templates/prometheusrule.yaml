{{- if .Values.prometheusRule.enabled }}
{{- $rules := .Files.Get "files/alerts.yaml" }}
{{- if .Values.serviceMonitor.enabled }}
{{- /* The target labels are known only with the chart's ServiceMonitor. */}}
{{- $own := printf "absent(acko_build_info{namespace=%q,job=\"%s-metrics\"})" .Release.Namespace (include "acko.name" .) }}
{{- $rules = replace "absent(acko_build_info)" $own $rules }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- $labels := mergeOverwrite (dict "app.kubernetes.io/component" "monitoring") (default dict .Values.prometheusRule.additionalLabels) }}
    {{- include "acko.labelsWith" (list . $labels) | nindent 4 }}
{{ $rules }}
{{- end }}
