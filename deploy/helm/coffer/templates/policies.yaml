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
{{- if include "coffer.config" . }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-config
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
stringData:
  coffer.conf: {{ include "coffer.config" . | quote }}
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
      {{- with .Values.monitoringSecret }}
      authorization: { credentials: { name: {{ . | quote }}, key: token } }
      {{- end }}
      {{- if eq (include "coffer.scheme" .) "https" }}
      scheme: https
      # The certificate has no addresses of pods.
      tlsConfig: { insecureSkipVerify: true }
      {{- end }}
{{- end }}
