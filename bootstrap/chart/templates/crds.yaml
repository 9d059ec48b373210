{{- /* The CRDs are templates, because helm upgrade does not update the files in crds/. */}}
{{- if .Values.crds.install }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path }}
{{- /* The files already have the resource policy. */}}
{{- with omit (default dict $.Values.crds.annotations) "helm.sh/resource-policy" }}
{{- $start := "\nmetadata:\n  annotations:\n" }}
{{- $crd = replace $start (printf "%s%s\n" $start (toYaml . | indent 4)) $crd }}
{{- end }}
---
{{ $crd }}
{{- end }}
{{- end }}
