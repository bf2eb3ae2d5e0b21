# All supported values. values.schema.json rejects any others.

# For the `condition` of a parent chart. This chart does not read it.
enabled: true
# The prefix of all resource names. Defaults to the release name.
nameOverride: ""
# The DNS domain of the Kubernetes cluster. Controllers use fully qualified names, because a pod finds its own in /etc/hosts before DNS has it.
clusterDomain: cluster.local

image:
  # The images are REPOSITORY-controller, REPOSITORY-broker and REPOSITORY-gateway, built from deploy/image/Dockerfile.
  repository: taffrail
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of image pull secrets.
  pullSecrets: []

# The settings of docs/reference/settings.md, applied to every node. Dynamic changes (kafka-configs, or PUT over HTTP) take precedence.
settings:
  default.replication.factor: "3"
  min.insync.replicas: "2"
  offsets.topic.replication.factor: "3"

controller:
  # 1, 3 or 5. Three controllers tolerate one failure, five tolerate two. A running release can change between 3 and 5.
  replicas: 3
  # The ids that `taffrail controller remove` has removed. An upgrade that would stop any other controller fails.
  removed: []
  heap: 256m
  directMemory: 128m
  resources:
    requests: {cpu: 250m, memory: 640Mi}
    limits: {memory: 1Gi}
  storage:
    size: 10Gi
    # Defaults to the cluster's default storage class. Every acknowledgement waits for this disk.
    className: ""
  nodeSelector: {}
  tolerations: []
  podAnnotations: {}
  # Additional environment variables, in Kubernetes format.
  env: []

broker:
  replicas: 3
  # The ids that `taffrail broker decommission` has removed. An upgrade that would stop any other broker fails.
  removed: []
  heap: 512m
  directMemory: 1g
  # Memory that the JVM does not use serves as page cache for consumers.
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 4Gi}
  storage:
    size: 100Gi
    className: ""
  nodeSelector: {}
  tolerations: []
  podAnnotations: {}
  env: []

gateway:
  replicas: 2
  # By default, gateways are a Deployment, or a StatefulSet with external.enabled or security.enabled. StatefulSet always selects the latter.
  # Both runs the two side by side, so that a running release can switch without downtime.
  kind: ""
  heap: 512m
  directMemory: 512m
  # SQL queries can use up to 770 MB of the limit: two processes, each with 256 MB plus a quarter of the heap.
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 2Gi}
  nodeSelector: {}
  tolerations: []
  podAnnotations: {}
  env: []
  service:
    type: ClusterIP
    annotations: {}

# Kafka Connect workers in distributed mode. The image is REPOSITORY-connect.
connect:
  enabled: false
  replicas: 1
  # Shared by all connectors of a worker.
  heap: 1g
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 2Gi}
  # Kafka Connect worker settings, with quoted values.
  settings: {}
  # Plugins that each new pod downloads, such as [jdbc, iceberg] (docs/guides/connector-plugins.md). Set MVNW_REPOURL or HTTPS_PROXY in env.
  install: []
  # A Kubernetes volume with one directory per plugin, such as {persistentVolumeClaim: {claimName: plugins}}. Empty by default.
  plugins: {}
  # Names of secrets that connector settings can refer to as ${directory:/etc/connect/secrets/NAME:KEY}.
  secrets: []
  # With security.enabled: a secret with the keys username and password, with which the workers authenticate (docs/guides/kafka-connect.md lists the required permissions).
  userSecretName: ""
  nodeSelector: {}
  tolerations: []
  podAnnotations: {}
  env: []

# The brokers' object store for tiered topics (docs/guides/tiered-storage.md).
tieredStorage:
  # s3://BUCKET/PREFIX, or file:///tiers with a volume.
  url: ""
  # The settings taffrail.storage.s3-*. An empty value selects the default.
  endpoint: ""
  region: ""
  addressing: ""
  # environment, which reads the secret; or web_identity, container or instance.
  credentials: ""
  # A secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  secretName: ""
  # An existing service account that only the brokers use, for web_identity or container.
  serviceAccountName: ""
  # A secret whose key ca.crt is the private CA of the endpoint.
  caSecretName: ""
  # A Kubernetes volume that all brokers share at /tiers, such as {persistentVolumeClaim: {claimName: tiers}}.
  volume: {}

# A CronJob that runs `taffrail backup create` (docs/guides/backup.md).
backup:
  enabled: false
  schedule: "0 * * * *"
  # s3://BUCKET/PREFIX, or file:///backups with a volume.
  target: ""
  # A duration, or a number of backups.
  keep: 7d
  # Additional options, such as [--s3-endpoint, "https://s3.example.com"].
  options: []
  # A secret whose keys become variables: TAFFRAIL_BACKUP_KEY, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.
  secretName: ""
  # With security.enabled: a secret with the keys username and password of a super user.
  userSecretName: ""
  # A Kubernetes volume that is mounted at /backups, such as {persistentVolumeClaim: {claimName: backups}}.
  volume: {}
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  nodeSelector: {}
  tolerations: []

# A Job that runs `taffrail apply` after each install and upgrade (docs/guides/setup.md). With tls.enabled, the TLS secret needs ca.crt.
setup:
  # The file's text: --set-file setup.file=taffrail.yaml. It is stored in a ConfigMap, so use variables for secrets.
  file: ""
  # The schema files that it names, by name: --set-file 'setup.files.orders\.avsc=orders.avsc'.
  files: {}
  # The prefixes for --prune.
  prune: []
  # A secret whose keys become the file's variables.
  secretName: ""
  # With security.enabled: a secret with the keys username and password of the user who applies it.
  userSecretName: ""
  resources:
    requests: {cpu: 250m, memory: 384Mi}
    limits: {memory: 384Mi}
  nodeSelector: {}
  tolerations: []

# A Deployment that runs `taffrail mirror run`, which copies another cluster into this one (docs/guides/kubernetes.md).
mirror:
  enabled: false
  # The source's bootstrap servers: HOST:PORT[,HOST:PORT].
  source: ""
  # A secret with the source's client.properties and the files that it names, which are mounted in /etc/taffrail/source.
  sourceSecretName: ""
  # Additional options, such as [--topics, "orders-*"].
  options: []
  # A volume whose jars are added to the class path, for a login module. For example {persistentVolumeClaim: {claimName: msk-iam}}.
  jarsVolume: {}
  # Additional environment variables, such as [{name: TAFFRAIL_JAVA_OPTS, value: -Daws.region=eu-west-1}].
  env: []
  # A service account of its own, for a source that authenticates pods, such as MSK with IAM.
  serviceAccountName: ""
  # With security.enabled: a secret with the keys username and password of a super user of this cluster.
  userSecretName: ""
  # The limit leaves room for a second command, such as `taffrail mirror promote`.
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []

# Whether pods of the same role run on different nodes: soft (preferred), hard (required) or none. Pods are always spread across zones if possible.
antiAffinity: soft

# With OnDelete, an upgrade restarts no pod of a StatefulSet, and a pod gets the new values when you delete it.
updateStrategy: RollingUpdate

# Leaves the pods' user, group and fsGroup to the platform, as OpenShift's default policy requires. Otherwise they are 10001.
platformAssignsUser: false

# The node label that provides the rack, used for replica placement and for fetching from the closest replica. An init container reads it, which requires a ClusterRole.
rack:
  enabled: true
  nodeLabel: topology.kubernetes.io/zone

# Limits concurrent evictions to as many controllers as the quorum can lose (none if there is only one), one broker, and one gateway.
podDisruptionBudget:
  enabled: true

# Access for Kafka clients outside the Kubernetes cluster: a service and an advertised address for each broker and gateway. Gateways
# become a StatefulSet, because a client must reach the gateway that coordinates its group.
external:
  enabled: false
  # LoadBalancer or NodePort.
  type: LoadBalancer
  # host:port, where {index} is the pod's ordinal and {30100+index} adds an offset to it, as NodePort requires.
  advertised:
    broker: "broker-{index}.kafka.example.org:9092"
    gateway: "gateway-{index}.kafka.example.org:9092"
  # The host name or IP address of the service NAME-external-bootstrap, which is added to the certificate.
  bootstrapHost: ""
  # With type NodePort: the port of the first broker and of the first gateway; each additional pod uses the next port. With 0, Kubernetes chooses the bootstrap port.
  nodePorts:
    bootstrap: 0
    broker: 30100
    gateway: 30200
  # {index} is the pod's ordinal here too, as in external-dns.alpha.kubernetes.io/hostname: "broker-{index}.kafka.example.org".
  annotations:
    bootstrap: {}
    broker: {}
    gateway: {}

# TLS for the gateways' HTTP port; with security.enabled, for all listeners.
tls:
  enabled: false
  # A secret with tls.crt and tls.key, and for security.enabled also ca.crt and tls-combined.pem (the key, then the certificates). If cert-manager is enabled, it creates this secret. Defaults to NAME-tls.
  secretName: ""
  certManager:
    enabled: false
    issuer: {name: "", kind: Issuer}
    # Names in addition to those of the services and, with security.enabled, the pods and the external addresses.
    dnsNames: []

# Encryption, authentication and authorization on all listeners (docs/guides/security.md). Requires tls.enabled. Gateways become a StatefulSet, because the certificate lists their names.
security:
  enabled: false
  # Allows external.enabled, ingress.enabled or a gateway.service.type other than ClusterIP without security. Everyone who reaches them can then read and delete everything.
  insecure: false
  # Also accepts clients and nodes without TLS or credentials, while a running release is secured (docs/guides/kubernetes.md).
  transition: false
  # A secret with the files node.secret and first-users, which `taffrail secure` writes to the security directory.
  secretName: ""
  # Users with full access. Include the first user.
  superUsers: [admin]

ingress:
  enabled: false
  className: ""
  annotations: {}
  host: taffrail.example.org
  # The TLS secret of the ingress. Not set by default.
  tlsSecretName: ""

# Restricts which pods can connect. Without security.enabled, nothing else restricts access.
# Only gateways, other workers and the set-up job can connect to Kafka Connect.
networkPolicy:
  enabled: true
  # NetworkPolicyPeers that may connect to the Kafka and HTTP ports of brokers and gateways; defaults to all pods in the namespace. An empty list allows none. The port of external.enabled stays open to all sources.
  # With the default, an ingress or a gateway.service.type other than ClusterIP opens the gateways' HTTP port to all sources. Otherwise list the ingress controller.
  clients:
    - podSelector: {}
  # NetworkPolicyPeers that may read the metrics of all pods. Required for monitoring.serviceMonitor.
  monitoring: []

monitoring:
  # With security.enabled, userSecretName names a secret with the keys username and password, for a user with DESCRIBE permission on the cluster.
  serviceMonitor: {enabled: false, interval: 15s, labels: {}, userSecretName: ""}
  prometheusRule: {enabled: false, labels: {}}
  # A ConfigMap for Grafana's sidecar.
  dashboards: {enabled: false, labels: {grafana_dashboard: "1"}}

serviceAccount:
  # Defaults to NAME.
  name: ""
  create: true
  annotations: {}
