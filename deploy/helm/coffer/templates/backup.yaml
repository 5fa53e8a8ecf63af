{{- /* Values from an earlier chart, as with --reuse-values, have no backup. */}}
{{- $backup := merge (deepCopy (.Values.backup | default dict)) (dict "schedule" "0 2 * * *" "keep" 30) }}
{{- if or $backup.to $backup.restore }}
{{- if or (not (hasPrefix "s3://" (toString $backup.to))) (not $backup.secret) (omit $backup "to" "secret" "schedule" "keep" "restore") }}
{{- fail "backup needs to (s3://BUCKET/PREFIX) and secret, and may have schedule, keep and restore" }}
{{- end }}
{{- $pod := printf "%s-%s-0" (include "coffer.name" .) (first .Values.zones).name }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "coffer.name" . }}-backup
  labels:
    {{- include "coffer.labels" . | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | quote }}
  # A backup of the cluster that is still empty would become the newest.
  suspend: {{ not (not $backup.restore) }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          # With the labels of a node, the Services and the disruption budget would count this pod.
          labels:
            app.kubernetes.io/name: coffer-backup
            app.kubernetes.io/instance: {{ .Release.Name }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            seccompProfile: { type: RuntimeDefault }
          # The command reaches the node through a socket on its volume, so both must run on one machine.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      statefulset.kubernetes.io/pod-name: {{ $pod }}
          containers:
            - name: backup
              image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command:
                - bash
                - -ec
                - |
                  ulimit -c 0
                  coffer backup --to "$BACKUP_TO"
                  coffer backup verify --to "$BACKUP_TO"
                  coffer backup prune --to "$BACKUP_TO" --keep "$BACKUP_KEEP"
              env:
                - { name: BACKUP_TO, value: {{ $backup.to | quote }} }
                - { name: BACKUP_KEEP, value: {{ $backup.keep | quote }} }
                # With the root key, verify reads the index too, and not only checksums.
                - name: COFFER_ROOT_PASSPHRASE
                  valueFrom: { secretKeyRef: { name: {{ .Values.rootSecret }}, key: passphrase } }
              envFrom:
                - secretRef: { name: {{ $backup.secret | quote }} }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              resources:
                requests: { cpu: 250m, memory: 512Mi }
                limits: { memory: 2Gi }
              volumeMounts:
                - { name: data, mountPath: /data }
                - { name: tmp, mountPath: /tmp }
          volumes:
            - { name: data, persistentVolumeClaim: { claimName: data-{{ $pod }} } }
            - { name: tmp, emptyDir: {} }
{{- end }}
