{{- if .Values.webhook.enabled }}
{{ include "acko.filled" (list . "service.yaml" "") }}
---
{{- $configurations := include "acko.filled" (list . "webhook.yaml" "") }}
{{- with .Values.webhook.annotations }}
{{- $configurations = replace "\nmetadata:\n" (printf "\nmetadata:\n  annotations: %s\n" (toJson .)) $configurations }}
{{- end }}
{{ $configurations }}
{{- end }}
