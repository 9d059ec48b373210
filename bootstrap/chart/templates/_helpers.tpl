{{- /* The name of the objects. It is valid for a Service and for --webhook-name. */ -}}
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

{{- /* Helm adds its own labels when it installs, so install.yaml has none of them. */ -}}
{{- define "acko.labels" -}}
{{ include "acko.selector" . }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- /* Flux and kustomize reject a repeated key. Arguments: the root context and the labels that take precedence. */ -}}
{{- define "acko.labelsWith" -}}
{{ mergeOverwrite (include "acko.labels" (first .) | fromYaml) (default dict (last .)) | toYaml }}
{{- end -}}

{{- /*
A released chart has its image's digest in an annotation. As a default value, the digest would
override image.tag, and helm upgrade --reuse-values would keep the old image.
*/ -}}
{{- define "acko.image" -}}
{{- $image := .Values.image -}}
{{- $repository := required "image.repository is empty, as in every chart from the source repository; set it to the operator image in your registry, or install a released chart" $image.repository -}}
{{- if regexMatch "[:@][^/]*$" $repository -}}
{{- fail (printf "image.repository %s has a tag or a digest; move it to image.tag or image.digest" $repository) -}}
{{- end -}}
{{- $digest := $image.digest -}}
{{- if not (or $image.tag $digest) -}}
{{- $digest = index .Chart.Annotations "acko.io/image-digest" -}}
{{- end -}}
{{ $repository }}:{{ default .Chart.AppVersion $image.tag }}{{ with $digest }}@{{ . }}{{ end }}
{{- end -}}

{{- /* The fields that all webhooks share. Arguments: the root context and the URL path. */ -}}
{{- define "acko.webhook" -}}
{{- $root := first . -}}
clientConfig:
  service:
    name: {{ include "acko.name" $root }}-webhook
    namespace: {{ $root.Release.Namespace | quote }}
    port: 443
    path: {{ last . }}
{{- /* An empty selector would conflict with AKS, which sets this field. */}}
{{- with $root.Values.namespaces }}
namespaceSelector:
  matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
{{- end }}
failurePolicy: Fail
sideEffects: None
timeoutSeconds: 10
admissionReviewVersions: [v1]
{{- end -}}

{{- define "acko.notDeleting" -}}
# Skipped during deletion, so that finalizers can be removed while the webhook is down.
matchConditions:
  - name: is-not-only-finalized
    expression: "!has(object.metadata.deletionTimestamp) || oldObject == null || object.spec != oldObject.spec"
{{- end -}}
