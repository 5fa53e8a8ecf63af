{{- define "coffer.name" -}}
{{- if contains "coffer" .Release.Name }}{{ .Release.Name | trunc 40 }}{{ else }}{{ printf "%s-coffer" .Release.Name | trunc 40 }}{{ end }}
{{- end }}

{{- define "coffer.scheme" -}}
{{- if or .Values.tls .Values.tlsSecret (and (kindIs "invalid" .Values.tls) (not .Values.trustedProxies)) }}https{{ else }}http{{ end }}
{{- end }}

{{- define "coffer.selector" -}}
app.kubernetes.io/name: coffer
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "coffer.labels" -}}
{{ include "coffer.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "coffer.monitoringSecret" -}}
{{ .Values.monitoringSecret | default (printf "%s-monitoring" (include "coffer.name" .)) }}
{{- end }}

{{- define "coffer.restoring" -}}
{{- if (.Values.backup | default dict).restore }}true{{ end }}
{{- end }}

{{- define "coffer.config" -}}
monitoring.token-file = /monitoring/token
{{- if eq (include "coffer.scheme" .) "http" }}
tls = false
{{- end }}
{{ .Values.config }}
{{- range $setting, $declared := dict "buckets" .Values.buckets "kms-keys" .Values.kmsKeys "queues" .Values.queues }}
{{- with and (not (include "coffer.restoring" $)) $declared }}
{{ printf "%s = ${?%s} %s" $setting $setting (toPrettyJson .) }}
{{- end }}
{{- end }}
{{- end }}
