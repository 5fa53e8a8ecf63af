{{- $name := include "coffer.name" . }}
{{- $founder := printf "%s-%s-0" $name (first .Values.zones).name }}
{{- $scheme := include "coffer.scheme" . | upper }}
{{- if and .Values.clusterId (not (regexMatch "^[0-9a-f]{32}$" (toString .Values.clusterId))) }}
{{- fail "clusterId needs the 32 hex digits that coffer status shows, in quotes" }}
{{- end }}
{{- /* Values from an earlier chart, as with --reuse-values, have no list. */}}
{{- $drives := .Values.storage.drives | default list }}
{{- if not (kindIs "slice" $drives) }}
{{- fail "storage.drives needs a list, such as [{ size: 4Ti }, { size: 4Ti }]" }}
{{- end }}
{{- $folders := list }}
{{- range $index, $drive := $drives }}
{{- if or (not (kindIs "map" $drive)) (not $drive.size) (omit $drive "size" "className") }}
{{- fail "each of storage.drives needs a size, and may have a className" }}
{{- end }}
{{- $folders = append $folders (printf "/drives/%d" (add $index 2)) }}
{{- end }}
{{- /* Values from an earlier chart have no drain either. */}}
{{- $drain := dict "delaySeconds" 10 "timeoutSeconds" 120 }}
{{- range $key, $seconds := .Values.drain }}
{{- if or (not (hasKey $drain (toString $key))) (not (regexMatch "^(0|[1-9][0-9]{0,4})$" (toString $seconds))) (gt (int $seconds) 86400) }}
{{- fail "drain takes delaySeconds and timeoutSeconds, as whole numbers from 0 to 86400" }}
{{- end }}
{{- $_ := set $drain $key (int $seconds) }}
{{- end }}
{{- if not (or (kindIs "invalid" .Values.tls) (kindIs "bool" .Values.tls)) }}
{{- fail "tls needs true, false or null" }}
{{- end }}
{{- /* Only pods with TLS are given a domain. */}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (trimSuffix "-0" $founder) }}
{{- if and $running (kindIs "invalid" .Values.tls) (not .Values.tlsSecret) (ne (toJson $running.spec | contains "--domain") (eq $scheme "HTTPS")) }}
{{- fail "this upgrade would change how clients connect: set tls to true for HTTPS, or to false for HTTP" }}
{{- end }}
{{- range $zone := .Values.zones }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-{{ $zone.name }}
  labels:
    {{- include "coffer.labels" $ | nindent 4 }}
    coffer/zone: {{ $zone.name }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ $.Values.nodesPerZone }}
  podManagementPolicy: Parallel
  # Kubernetes would restart a pod of each zone at once. The job in rollout.yaml restarts one at a time.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      {{- include "coffer.selector" $ | nindent 6 }}
      coffer/zone: {{ $zone.name }}
  template:
    metadata:
      labels:
        {{- include "coffer.labels" $ | nindent 8 }}
        coffer/zone: {{ $zone.name }}
      annotations:
        checksum/config: {{ include "coffer.config" $ | sha256sum }}
    spec:
      automountServiceAccountToken: false
      # The variables for a Service named coffer would begin with COFFER_, like those of the node.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add $drain.delaySeconds $drain.timeoutSeconds 60 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        {{- with $zone.topologyZone }}
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - { key: topology.kubernetes.io/zone, operator: In, values: [{{ . | quote }}] }
        {{- else }}
        # Not required, since machines need not have this label.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    {{- include "coffer.selector" $ | nindent 20 }}
                  matchExpressions:
                    - { key: coffer/zone, operator: NotIn, values: [{{ $zone.name | quote }}] }
        {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: {{ $.Values.whenUnsatisfiable }}
          {{- if eq $.Values.whenUnsatisfiable "DoNotSchedule" }}
          # Without this, all pods on the only machine would count as evenly spread.
          minDomains: {{ mul (len $.Values.zones) $.Values.nodesPerZone }}
          {{- end }}
          labelSelector:
            matchLabels:
              {{- include "coffer.selector" $ | nindent 14 }}
      containers:
        - name: coffer
          image: {{ $.Values.image.repository }}:{{ $.Values.image.tag | default $.Chart.AppVersion }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args:
            - member
            - --cluster-host
            - $(POD).{{ $name }}-nodes.$(NAMESPACE).svc
            - --zone
            - {{ $zone.name }}
            {{- /* Otherwise the node decides, and refuses to turn on TLS for a store that has served plain HTTP. */}}
            {{- if or $.Values.tls $.Values.tlsSecret }}
            - --tls
            {{- end }}
            {{- if eq $scheme "HTTPS" }}
            - --domain
            - {{ $name }}.{{ $.Release.Namespace }}.svc
            {{- end }}
            {{- if $.Values.tlsSecret }}
            - --tls-certificate-file
            - /tls/tls.crt
            - --tls-key-file
            - /tls/tls.key
            {{- end }}
            {{- range $.Values.trustedProxies }}
            - --trusted-proxy
            - {{ . | quote }}
            {{- end }}
            - --config
            - /etc/coffer/coffer.conf
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: FOUNDER, value: {{ $founder }} }
            - { name: JOIN_ADDRESS, value: "{{ $name }}-join:7350" }
            {{- with $.Values.clusterId }}
            - { name: CLUSTER_ID, value: {{ . | quote }} }
            {{- end }}
            - name: COFFER_ROOT_ACCESS_KEY_ID
              valueFrom: { secretKeyRef: { name: {{ $.Values.rootSecret }}, key: access-key-id } }
            - name: COFFER_ROOT_SECRET_ACCESS_KEY
              valueFrom: { secretKeyRef: { name: {{ $.Values.rootSecret }}, key: secret-access-key } }
            - name: COFFER_ROOT_PASSPHRASE
              valueFrom: { secretKeyRef: { name: {{ $.Values.rootSecret }}, key: passphrase } }
            {{- with $.Values.previousRootSecret }}
            - name: PREVIOUS_PASSPHRASE
              valueFrom: { secretKeyRef: { name: {{ . | quote }}, key: passphrase } }
            - name: NEW_ROOT_KEY
              valueFrom: { secretKeyRef: { name: {{ $.Values.rootSecret }}, key: root-key } }
            {{- end }}
            {{- with $folders }}
            - { name: COFFER_DRIVES, value: {{ join ":" . | quote }} }
            {{- end }}
            # These are not in coffer.conf, because a pod of an earlier release would refuse that file.
            - { name: COFFER_DRAIN_DELAY, value: {{ $drain.delaySeconds }}s }
            - { name: COFFER_DRAIN_TIMEOUT, value: {{ $drain.timeoutSeconds }}s }
            {{- with $.Values.singleNodeZones }}
            - { name: COFFER_SINGLE_NODE_ZONES, value: {{ . | quote }} }
            {{- end }}
            - { name: COFFER_LOG_FORMAT, value: {{ $.Values.logFormat }} }
            {{- with $.Values.javaOptions }}
            - { name: COFFER_JAVA_OPTS, value: {{ . | quote }} }
            {{- end }}
          {{- if include "coffer.restoring" $ }}
            - { name: RESTORE_FROM, value: {{ $.Values.backup.to | quote }} }
          envFrom:
            - secretRef: { name: {{ $.Values.backup.secret | quote }} }
          {{- end }}
          ports:
            - { name: s3, containerPort: 9000 }
            - { name: calls, containerPort: 7350 }
            - { name: raft, containerPort: 7351 }
            - { name: actors, containerPort: 7352 }
          # Probes use plain HTTP also with TLS, so that they wait for no handshake.
          # A week: before it listens, a node may wait for its join token, or read its whole index to rotate the root key.
          # A restart would only begin that again.
          startupProbe:
            httpGet: { path: /-/live, port: s3, scheme: HTTP }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 120960
          livenessProbe:
            httpGet: { path: /-/live, port: s3, scheme: HTTP }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /-/ready, port: s3, scheme: HTTP }
            periodSeconds: 5
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            {{- toYaml $.Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /data }
            {{- range $folders }}
            - { name: drive-{{ base . }}, mountPath: {{ . }} }
            {{- end }}
            - { name: join, mountPath: /join, readOnly: true }
            - { name: store, mountPath: /store, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $.Values.tlsSecret }}
            # The whole Secret: single files of it would not be renewed.
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            - { name: config, mountPath: /etc/coffer, readOnly: true }
            - { name: monitoring, mountPath: /monitoring, readOnly: true }
      volumes:
        # Absent until the cluster is founded.
        - { name: join, secret: { secretName: {{ $.Values.joinSecret }}, optional: true } }
        - { name: store, configMap: { name: {{ $.Values.joinSecret }}-store, optional: true } }
        - { name: tmp, emptyDir: {} }
        - { name: monitoring, secret: { secretName: {{ include "coffer.monitoringSecret" $ | quote }}, defaultMode: 0440 } }
        {{- with $.Values.tlsSecret }}
        - { name: tls, secret: { secretName: {{ . | quote }}, defaultMode: 0440 } }
        {{- end }}
        - { name: config, secret: { secretName: {{ $name }}-config } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ $.Values.storage.size }} } }
    {{- range $index, $drive := $drives }}
    - metadata: { name: drive-{{ add $index 2 }} }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $drive.className | default $.Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ $drive.size }} } }
    {{- end }}
{{- end }}
