image:
  repository: coffer
  tag: ""                        # default: appVersion of the chart
  pullPolicy: IfNotPresent

# A StatefulSet for each zone. The first pod of the first zone founds the cluster.
zones:
  - name: zone1-az1
    topologyZone: ""             # label topology.kubernetes.io/zone of the machines for it; empty: any
  - name: zone2-az1
    topologyZone: ""
  - name: zone3-az1
    topologyZone: ""
nodesPerZone: 1                  # three, to survive the loss of a node within its zone
# Allows directory buckets in a zone with one node, which holds their only copy.
singleNodeZones: false

# Secret with access-key-id, secret-access-key and passphrase, made before the installation. Keep a copy: without the
# passphrase, which needs 16 characters or more, neither the volumes nor a backup can be read again.
rootSecret: coffer-root
# The former rootSecret, while the root key is rotated: each pod then changes to the passphrase and the root-key in rootSecret
# before it starts. See docs/operate/leaks.md.
previousRootSecret: ""
# Secret with which nodes without data join the cluster; "join-secret" in any pod prints a new one, valid for an hour, and a
# ConfigMap with the cluster's id whose name ends in -store. While either exists, a pod with an empty volume founds no other
# cluster. It also prints a ConfigMap with the built-in certificate authority, whose name ends in -authority.
joinSecret: coffer-join
# The same protection from the values: the id that "coffer status" shows, in quotes. Empty at the installation.
clusterId: ""

# Content of coffer.conf, kept in a Secret: accounts, users, domains.
config: ""
# Created before a pod is ready, in addition to those in config. They have the form of the configuration file's
# buckets, kms-keys and queues: see docs/operate/declarations.md.
buckets: []                      # for example [scratch, { name: orders, versioning: true, encryption: { key: alias/orders } }]
kmsKeys: []                      # for example [{ alias: alias/orders, rotation-days: 365 }]
queues: []                       # for example [order-events]
javaOptions: ""                  # for example -Xmx2g
logFormat: text                  # or json
# HTTPS for clients, with a certificate of the cluster's own authority. null: yes, unless there are trustedProxies.
tls: null
# HTTPS with your own certificate: a Secret with tls.crt and tls.key, as cert-manager writes it. Renewals need no restart.
tlsSecret: ""
# Addresses of the ingress or load balancer whose headers name the client and its protocol, for example [10.42.7.0/24].
trustedProxies: []
# A Secret with the key token, which opens status and metrics, and which the ServiceMonitor sends. Empty: the chart generates
# one. Name your own if you use "helm template", as Argo CD does: that would generate another token each time.
monitoringSecret: ""

# A pod that is told to stop turns unready, accepts connections for delaySeconds more, and then gives transfers up to
# timeoutSeconds to finish. Its grace period is a minute longer than both. These values override "drain" in config.
drain:
  delaySeconds: 10
  timeoutSeconds: 120

storage:
  size: 100Gi
  className: ""                  # default: that of the cluster
  # Further volumes of each pod, for example [{ size: 4Ti }, { size: 4Ti, className: hdd }]. Each should be a disk of its
  # own. They are mounted at /drives/2, /drives/3 and so on: add and remove them only at the end of the list.
  drives: []
# Heap and caches follow the limit of memory; a busy node takes up to three quarters of it.
resources:
  requests: { cpu: "1", memory: 2Gi }
  limits: { memory: 4Gi }
# A pod waits until it has a machine to itself. With ScheduleAnyway, pods share machines and fail together: only for trials.
whenUnsatisfiable: DoNotSchedule

# A CronJob that backs the cluster up through its first pod, verifies the backups, and then prunes old ones.
backup:
  to: ""                         # s3://BUCKET/PREFIX in another store; empty: no backups
  secret: ""                     # a Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, unless on AWS, AWS_ENDPOINT_URL
  schedule: "0 2 * * *"
  keep: 30
  # For a new installation that is to be restored from these backups: it takes their keys, declares nothing, and makes no
  # backups. See docs/operate/backup.md.
  restore: false

service:
  type: ClusterIP
  port: 9000
networkPolicy:
  enabled: true                  # only nodes reach the ports between nodes
serviceMonitor:
  enabled: false                 # needs the Prometheus operator
  interval: 30s
  # How Prometheus verifies the nodes. Default: the name of the Service, by the built-in authority or by ca.crt in tlsSecret.
  # For a public certificate, for example { serverName: s3.example.org }.
  tlsConfig: {}
  labels: {}
