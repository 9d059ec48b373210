{{- if .Values.webhook.enabled }}
{{- $name := include "acko.name" . }}
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ $name }}-mutating
  labels:
    {{- include "acko.labels" . | nindent 4 }}
  {{- with .Values.webhook.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
webhooks:
  {{- range $kind := list "aerospikecluster" "aerospikeclustertemplate" }}
  - name: m{{ $kind }}.kb.io
    {{- include "acko.webhook" (list $ (print "/mutate-acko-io-v1alpha1-" $kind)) | nindent 4 }}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [{{ $kind }}s]
        scope: "*"
    {{- include "acko.notDeleting" $ | nindent 4 }}
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $name }}-validating
  labels:
    {{- include "acko.labels" . | nindent 4 }}
  {{- with .Values.webhook.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
webhooks:
  {{- range $kind := list "aerospikecluster" "aerospikeclustertemplate" "aerospikebackup" "aerospikerestore" "aerospikebackupschedule" }}
  - name: v{{ $kind }}.kb.io
    {{- include "acko.webhook" (list $ (print "/validate-acko-io-v1alpha1-" $kind)) | nindent 4 }}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [{{ $kind }}s{{ if eq $kind "aerospikecluster" }}, aerospikeclusters/scale{{ end }}]
        scope: "*"
    {{- include "acko.notDeleting" $ | nindent 4 }}
  {{- end }}
  - name: daerospikecluster.kb.io
    {{- include "acko.webhook" (list $ "/validate-acko-io-v1alpha1-aerospikecluster") | nindent 4 }}
    rules:
      - apiGroups: [acko.io]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [aerospikeclusters]
        scope: "*"
    # Called only for protected clusters, so other deletions do not depend on the webhook.
    matchConditions:
      - name: is-protected
        expression: >-
          has(oldObject.spec.lifecycle) && has(oldObject.spec.lifecycle.deletionProtection)
          && oldObject.spec.lifecycle.deletionProtection && !has(oldObject.metadata.deletionTimestamp)
{{- end }}
