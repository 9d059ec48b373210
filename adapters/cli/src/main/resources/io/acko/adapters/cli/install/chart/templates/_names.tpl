{{- /*
The full name, computed as in ACKO's chart and then made valid for a Service and for --webhook-name.
*/ -}}
{{- define "acko.name" -}}
{{- $chart := default .Chart.Name .Values.nameOverride -}}
{{- $both := ternary .Release.Name (printf "%s-%s" .Release.Name $chart) (contains $chart .Release.Name) -}}
{{- $name := regexReplaceAll "-+$" (default $both .Values.fullnameOverride | replace "." "-" | trunc 47) "" -}}
{{- if not (regexMatch "^[a-z]" $name) -}}
{{- fail (printf "the name %s must begin with a letter; set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "acko.selector" -}}
app.kubernetes.io/name: {{ include "acko.name" . }}
{{- end -}}

{{- /* Renders a manifest that the chart shares with `acko rbac` and `acko webhook`. */ -}}
{{- define "acko.filled" -}}
{{- $root := index . 0 -}}
{{- $text := $root.Files.Get (printf "manifest/%s" (index . 1)) -}}
{{- $name := include "acko.name" $root -}}
{{- $client := printf "{service: {name: %s-webhook, namespace: %q, port: 443, path: ${1}}}" $name $root.Release.Namespace -}}
{{- /* An empty selector would conflict with AKS, which sets this field. */ -}}
{{- if not $root.Values.namespaces -}}
{{- $text = $text | replace "    namespaceSelector: {{namespaces}}\n" "" -}}
{{- end -}}
{{- $namespaces := printf "{matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: %s}]}" (toJson $root.Values.namespaces) -}}
{{- $text = $text | replace "{{name}}" $name | replace "{{namespace}}" $root.Release.Namespace | replace "{{namespaces}}" $namespaces -}}
{{- $text = $text | replace "{{port}}" (toString (int $root.Values.webhook.port)) | replace "{{watched}}" (index . 2) -}}
{{- regexReplaceAll "[{][{]client (\\S+)[}][}]" $text $client | trim -}}
{{- end -}}
