{{- $external := and .Values.webhook.enabled .Values.webhook.existingSecret -}}
{{- $ports := list (int .Values.telemetry.port) (int (get (default dict .Values.settings) "status-page-port")) -}}
{{- if .Values.webhook.enabled -}}
{{- $ports = append $ports (int .Values.webhook.port) -}}
{{- end -}}
{{- if ne (len $ports) (len (uniq $ports)) -}}
{{- fail "telemetry.port, webhook.port and settings.status-page-port must differ" -}}
{{- end -}}
{{- range $value := list "podLabels" "commonLabels" -}}
{{- if hasKey (default dict (get $.Values $value)) "app.kubernetes.io/name" -}}
{{- fail (printf "%s: app.kubernetes.io/name is the Deployment's selector; set it with fullnameOverride" $value) -}}
{{- end -}}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "acko.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "acko.labels" . | nindent 4 }}
spec:
  replicas: {{ int .Values.replicaCount }}
  {{- if .Values.hostNetwork }}
  # A new pod cannot start on a node where the old pod still uses the ports.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  {{- end }}
  selector:
    matchLabels:
      {{- include "acko.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "acko.selector" . | nindent 8 }}
        {{- with merge dict (default dict .Values.podLabels) (default dict .Values.commonLabels) }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # ACKO_JOB_IMAGE reads it from here, where kustomize can replace it with the image.
        acko.io/job-image: {{ include "acko.image" . | quote }}
      {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "acko.name" . }}
      terminationGracePeriodSeconds: {{ int .Values.terminationGracePeriodSeconds }}
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
      {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
      {{- else }}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "acko.selector" . | nindent 14 }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: manager
          image: {{ include "acko.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [run]
          env:
            - name: ACKO_JOB_IMAGE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['acko.io/job-image']
            - name: ACKO_LEASE_NAMESPACE
              value: {{ .Release.Namespace | quote }}
            - name: ACKO_WEBHOOK_NAME
              value: {{ include "acko.name" . | quote }}
            - name: ACKO_WEBHOOK
            {{- if $external }}
              value: external
            - name: ACKO_WEBHOOK_CERTIFICATES
              value: /etc/acko/webhook
            {{- else }}
              value: {{ ternary "self-managed" "off" .Values.webhook.enabled | quote }}
            {{- end }}
            - name: ACKO_WEBHOOK_PORT
              value: {{ int .Values.webhook.port | quote }}
            - name: ACKO_TELEMETRY_PORT
              value: {{ int .Values.telemetry.port | quote }}
            {{- with .Values.namespaces }}
            - name: ACKO_NAMESPACE
              value: {{ join "," . | quote }}
            {{- end }}
            {{- if .Values.namespaces }}
            - name: ACKO_LEASE_NAME
              value: {{ include "acko.name" . | quote }}
            {{- end }}
            {{- range $setting, $value := .Values.settings }}
            - name: ACKO_{{ $setting | upper | replace "-" "_" }}
              value: {{ $value | toString | quote }}
            {{- end }}
            {{- range $name, $value := .Values.env }}
            {{- if hasPrefix "ACKO_" $name }}
            {{- fail (printf "env.%s: use settings or the matching chart value, because the Lease, RBAC rules and ports depend on them" $name) }}
            {{- end }}
            - name: {{ $name | quote }}
              value: {{ $value | quote }}
            {{- end }}
          ports:
            - name: telemetry
              containerPort: {{ int .Values.telemetry.port }}
            {{- if .Values.webhook.enabled }}
            - name: webhook
              containerPort: {{ int .Values.webhook.port }}
            {{- end }}
          {{- if and .Values.webhook.enabled (gt (int .Values.terminationGracePeriodSeconds) 5) }}
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          {{- end }}
          {{- with .Values.startupProbe }}
          startupProbe:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.livenessProbe }}
          livenessProbe:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.readinessProbe }}
          readinessProbe:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.securityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            {{- if $external }}
            - name: certificates
              mountPath: /etc/acko/webhook
              readOnly: true
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- if $external }}
        - name: certificates
          secret:
            secretName: {{ .Values.webhook.existingSecret | quote }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
