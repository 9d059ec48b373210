{{- $account := include "acko.filled" (list . "role.yaml" "") }}
{{- /* The webhook's rules come last in their roles. They are removed by matching their comments. */}}
{{- if not .Values.webhook.enabled }}
{{- $account = regexReplaceAllLiteral "  # Sets the caBundle.*\n(  .*\n)+" $account "" }}
{{- end }}
{{- if or (not .Values.webhook.enabled) .Values.webhook.existingSecret }}
{{- $account = regexReplaceAllLiteral "  # The webhook certificate Secret.*\n(  .*\n)+" $account "" }}
{{- end }}
{{- with .Values.serviceAccount.annotations }}
{{- $annotations := printf "metadata:\n  annotations:\n%s\n" (toYaml . | indent 4) }}
{{- $account = regexReplaceAllLiteral "^(apiVersion: v1\nkind: ServiceAccount\n)metadata:\n" $account (printf "apiVersion: v1\nkind: ServiceAccount\n%s" $annotations) }}
{{- end }}
{{ $account }}
{{- if .Values.namespaces }}
{{- range .Values.namespaces }}
---
{{ include "acko.filled" (list $ "binding-in-namespace.yaml" .) }}
{{- end }}
{{- else }}
---
{{ include "acko.filled" (list . "binding.yaml" "") }}
{{- end }}
