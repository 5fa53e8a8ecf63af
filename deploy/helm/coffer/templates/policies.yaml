{{- $name := include "coffer.name" . }}
# Draining machines takes one node of the whole cluster at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # Or no upgrade could replace a pod that keeps failing.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "coffer.selector" . | nindent 6 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "coffer.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: s3 }]
    - from:
        - podSelector:
            matchLabels:
              {{- include "coffer.selector" . | nindent 14 }}
      ports: [{ port: calls }, { port: raft }, { port: actors }]
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-config
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
stringData:
  coffer.conf: {{ include "coffer.config" . | quote }}
{{- if not .Values.monitoringSecret }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace (include "coffer.monitoringSecret" .) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "coffer.monitoringSecret" . }}
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
data:
  # Nodes read it at their start, so an upgrade keeps it.
  token: {{ dig "data" "token" (randAlphaNum 48 | b64enc) $existing | quote }}
{{- end }}
{{- if .Values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "coffer.selector" . | nindent 6 }}
      coffer/service: nodes
  endpoints:
    - port: s3
      path: /-/metrics
      interval: {{ .Values.serviceMonitor.interval }}
      authorization: { credentials: { name: {{ include "coffer.monitoringSecret" . | quote }}, key: token } }
      # A pod's address changes with each restart, and its counters would begin a new series.
      relabelings:
        - { sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance }
      {{- if eq (include "coffer.scheme" .) "https" }}
      scheme: https
      tlsConfig:
        {{- if .Values.serviceMonitor.tlsConfig }}
        {{- toYaml .Values.serviceMonitor.tlsConfig | nindent 8 }}
        {{- else }}
        serverName: {{ $name }}.{{ .Release.Namespace }}.svc
        {{- if .Values.tlsSecret }}
        ca: { secret: { name: {{ .Values.tlsSecret | quote }}, key: ca.crt } }
        {{- else }}
        ca: { configMap: { name: {{ .Values.joinSecret }}-authority, key: ca.pem } }
        {{- end }}
        {{- end }}
      {{- end }}
{{- end }}
