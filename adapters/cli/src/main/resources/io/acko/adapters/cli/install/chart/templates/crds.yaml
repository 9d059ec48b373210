{{- if .Values.crds.install }}
{{- range $path, $_ := .Files.Glob "definitions/*.yaml" }}
---
{{ $.Files.Get $path | trimPrefix "---" | trim }}
{{- end }}
{{- end }}
