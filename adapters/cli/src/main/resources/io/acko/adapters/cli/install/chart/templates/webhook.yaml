{{- if .Values.webhook.enabled }}
{{ include "acko.filled" (list . "service.yaml" "") }}
---
{{ include "acko.filled" (list . "webhook.yaml" "") }}
{{- end }}
