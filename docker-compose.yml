# Taffrail on one machine: three controllers, three brokers, two gateways. See docs/guides/install.md.
#
#   ./taffrail build && docker compose build
#   docker compose up -d
#   curl -d '{"orderId":1}' localhost:8080/topics/orders/records
#   kcat -b localhost:9092 -C -t orders -e
#
#   docker compose run --rm setup                    applies setup/taffrail.yaml (docs/guides/setup.md)
#   docker compose --profile observability up -d     adds Prometheus and Grafana (localhost:3000)
#   docker compose --profile connect up -d           adds a Kafka Connect worker (localhost:8083), after ./taffrail build connect
#   docker compose --profile backup up -d            backs up the cluster every hour (docs/guides/backup.md)
#   docker compose --profile mirror up -d            mirrors the cluster at MIRROR_SOURCE into this one (docs/guides/install.md)
#
# Each broker and gateway has two Kafka listeners. KAFKA is for containers in this network, which can resolve broker-1.
# HOST is for clients on your machine, and advertises localhost with the published port. A client gets the addresses of the listener that it uses.
# All ports are published on loopback only, because authentication is disabled; docker-compose.secured.yml enables it. To publish them elsewhere, set both TAFFRAIL_BIND and TAFFRAIL_HOST: `TAFFRAIL_BIND=0.0.0.0 TAFFRAIL_HOST=10.0.0.7`.
# Without the secured file, the nodes then start only with TAFFRAIL_SECURITY_INSECURE=true.

x-service: &service
  restart: unless-stopped
  # Before a broker stops, it transfers partition leadership to other brokers.
  stop_grace_period: 30s

x-cluster: &cluster
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"
  TAFFRAIL_SECURITY_PUBLISHEDHOST: ${TAFFRAIL_BIND:-127.0.0.1}
  TAFFRAIL_SECURITY_INSECURE: ${TAFFRAIL_SECURITY_INSECURE:-false}

x-controller: &controller
  <<: *service
  image: ${TAFFRAIL_IMAGES:-taffrail}-controller:${TAFFRAIL_VERSION:-local}

x-broker: &broker
  <<: *service
  image: ${TAFFRAIL_IMAGES:-taffrail}-broker:${TAFFRAIL_VERSION:-local}
  depends_on:
    controller-1: {condition: service_healthy}
    controller-2: {condition: service_healthy}
    controller-3: {condition: service_healthy}

x-gateway: &gateway
  <<: *service
  image: ${TAFFRAIL_IMAGES:-taffrail}-gateway:${TAFFRAIL_VERSION:-local}
  depends_on:
    broker-1: {condition: service_healthy}
    broker-2: {condition: service_healthy}
    broker-3: {condition: service_healthy}

x-controller-settings: &controller-settings
  <<: *cluster
  TAFFRAIL_CONTROLLER_PEERS: 1@controller-1:9094,2@controller-2:9094,3@controller-3:9094

x-broker-settings: &broker-settings
  <<: *cluster
  TAFFRAIL_BROKER_CONTROLLERS: &controllers controller-1:9093,controller-2:9093,controller-3:9093
  TAFFRAIL_BROKER_FURTHERLISTENERS: HOST://0.0.0.0:19092
  # The bucket of tiered topics (docs/guides/tiered-storage.md).
  TAFFRAIL_STORAGE_URL: ${TAFFRAIL_STORAGE_URL:-}
  TAFFRAIL_STORAGE_S3ENDPOINT: ${TAFFRAIL_STORAGE_S3ENDPOINT:-}
  TAFFRAIL_STORAGE_S3REGION: ${TAFFRAIL_STORAGE_S3REGION:-}
  TAFFRAIL_STORAGE_S3CREDENTIALS: ${TAFFRAIL_STORAGE_S3CREDENTIALS:-environment}
  TAFFRAIL_STORAGE_S3ADDRESSING: ${TAFFRAIL_STORAGE_S3ADDRESSING:-}
  # Not the backup's variables: changing those would restart all brokers at once.
  AWS_ACCESS_KEY_ID: ${STORAGE_ACCESS_KEY_ID:-}
  AWS_SECRET_ACCESS_KEY: ${STORAGE_SECRET_ACCESS_KEY:-}

x-gateway-settings: &gateway-settings
  <<: *cluster
  TAFFRAIL_GATEWAY_CONTROLLERS: *controllers
  TAFFRAIL_GATEWAY_FURTHERLISTENERS: HOST://0.0.0.0:19092
  # Set to http://connect:8083 to show the connectors of the `connect` profile in the dashboard.
  TAFFRAIL_GATEWAY_CONNECTURL: ${TAFFRAIL_GATEWAY_CONNECTURL:-}
  TAFFRAIL_GATEWAY_WEBHOOKTARGETS: ${TAFFRAIL_GATEWAY_WEBHOOKTARGETS:-}
  TAFFRAIL_SECURITY_ALLOWEDHOSTS: ${TAFFRAIL_SECURITY_ALLOWEDHOSTS:-}

services:
  controller-1:
    <<: *controller
    build: {context: ., dockerfile: deploy/image/Dockerfile, target: controller, args: &base {BASE_IMAGE: "${BASE_IMAGE:-eclipse-temurin:25-jre}"}}
    environment: {<<: *controller-settings, TAFFRAIL_CONTROLLER_NODEID: "1"}
    volumes: ["controller-1:/var/lib/taffrail"]
  controller-2:
    <<: *controller
    environment: {<<: *controller-settings, TAFFRAIL_CONTROLLER_NODEID: "2"}
    volumes: ["controller-2:/var/lib/taffrail"]
  controller-3:
    <<: *controller
    environment: {<<: *controller-settings, TAFFRAIL_CONTROLLER_NODEID: "3"}
    volumes: ["controller-3:/var/lib/taffrail"]

  broker-1:
    <<: *broker
    build: {context: ., dockerfile: deploy/image/Dockerfile, target: broker, args: *base}
    environment:
      <<: *broker-settings
      TAFFRAIL_BROKER_NODEID: "1"
      TAFFRAIL_BROKER_ADVERTISEDHOST: broker-1
      TAFFRAIL_BROKER_FURTHERADVERTISED: HOST://${TAFFRAIL_HOST:-localhost}:9092
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:9092:19092"]
    volumes: ["broker-1:/var/lib/taffrail"]
  broker-2:
    <<: *broker
    environment:
      <<: *broker-settings
      TAFFRAIL_BROKER_NODEID: "2"
      TAFFRAIL_BROKER_ADVERTISEDHOST: broker-2
      TAFFRAIL_BROKER_FURTHERADVERTISED: HOST://${TAFFRAIL_HOST:-localhost}:9192
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:9192:19092"]
    volumes: ["broker-2:/var/lib/taffrail"]
  broker-3:
    <<: *broker
    environment:
      <<: *broker-settings
      TAFFRAIL_BROKER_NODEID: "3"
      TAFFRAIL_BROKER_ADVERTISEDHOST: broker-3
      TAFFRAIL_BROKER_FURTHERADVERTISED: HOST://${TAFFRAIL_HOST:-localhost}:9292
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:9292:19092"]
    volumes: ["broker-3:/var/lib/taffrail"]

  gateway-1:
    <<: *gateway
    build: {context: ., dockerfile: deploy/image/Dockerfile, target: gateway, args: *base}
    environment:
      <<: *gateway-settings
      TAFFRAIL_GATEWAY_NODEID: "1000"
      TAFFRAIL_GATEWAY_ADVERTISEDHOST: gateway-1
      TAFFRAIL_GATEWAY_FURTHERADVERTISED: HOST://${TAFFRAIL_HOST:-localhost}:9392
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:8080:8080", "${TAFFRAIL_BIND:-127.0.0.1}:9392:19092"]
  gateway-2:
    <<: *gateway
    environment:
      <<: *gateway-settings
      TAFFRAIL_GATEWAY_NODEID: "1001"
      TAFFRAIL_GATEWAY_ADVERTISEDHOST: gateway-2
      TAFFRAIL_GATEWAY_FURTHERADVERTISED: HOST://${TAFFRAIL_HOST:-localhost}:9492
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:8081:8080", "${TAFFRAIL_BIND:-127.0.0.1}:9492:19092"]

  # A worker in distributed mode. It installs the plugins in TAFFRAIL_CONNECT_INSTALL, such as jdbc,iceberg, and also loads those in data/plugins or CONNECT_PLUGINS.
  # Whoever reaches its API can read and write the worker's files, so TAFFRAIL_BIND does not publish it.
  connect:
    <<: *service
    profiles: [connect]
    image: ${TAFFRAIL_IMAGES:-taffrail}-connect:${TAFFRAIL_VERSION:-local}
    build: {context: ., dockerfile: deploy/image/Dockerfile, target: connect, args: *base}
    depends_on:
      gateway-1: {condition: service_healthy}
      gateway-2: {condition: service_healthy}
    environment:
      CONNECT_BOOTSTRAP_SERVERS: broker-1:9092,broker-2:9092,broker-3:9092
      CONNECT_SCHEMA_REGISTRY_URL: http://gateway-1:8080
      CONNECT_REST_PUBLISHED_HOST: ${CONNECT_BIND:-127.0.0.1}
      CONNECT_REST_INSECURE: ${CONNECT_REST_INSECURE:-false}
      TAFFRAIL_CONNECT_INSTALL: ${TAFFRAIL_CONNECT_INSTALL:-}
      MVNW_REPOURL: ${MVNW_REPOURL:-}
    volumes: ["${CONNECT_PLUGINS:-./data/plugins}:/plugins:ro,z", "connect:/var/lib/taffrail"]
    ports: ["${CONNECT_BIND:-127.0.0.1}:8083:8083"]

  # The default target is a volume on this machine, which does not survive the machine's loss.
  backup:
    <<: *service
    profiles: [backup]
    image: ${TAFFRAIL_IMAGES:-taffrail}-gateway:${TAFFRAIL_VERSION:-local}
    depends_on:
      broker-1: {condition: service_healthy}
    command: [backup, create, "${BACKUP_TARGET:-file:///var/lib/taffrail/backups}", --every, "${BACKUP_EVERY:-1h}", --keep, "${BACKUP_KEEP:-7d}"]
    healthcheck: {disable: true}
    environment:
      TAFFRAIL_BROKERS: broker-1:9092,broker-2:9092,broker-3:9092
      TAFFRAIL_BACKUP_KEY: ${TAFFRAIL_BACKUP_KEY:-}
      AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:-}
      AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:-}
      AWS_REGION: ${AWS_REGION:-}
      AWS_ENDPOINT_URL: ${AWS_ENDPOINT_URL:-}
    volumes: ["backups:/var/lib/taffrail"]

  mirror:
    <<: *service
    profiles: [mirror]
    image: ${TAFFRAIL_IMAGES:-taffrail}-gateway:${TAFFRAIL_VERSION:-local}
    depends_on:
      broker-1: {condition: service_healthy}
    command: mirror run --source "${MIRROR_SOURCE:-}" --source-config /etc/taffrail/source/client.properties ${MIRROR_OPTIONS:-}
    healthcheck: {disable: true}
    environment:
      TAFFRAIL_BROKERS: broker-1:9092,broker-2:9092,broker-3:9092
      CLASSPATH: /etc/taffrail/source/*
      TAFFRAIL_JAVA_OPTS: ${MIRROR_JAVA_OPTS:-}
    volumes: ["${MIRROR_SOURCE_DIRECTORY:-./deploy/mirror}:/etc/taffrail/source:ro"]

  # Pass the file's variables with -e, as in `docker compose run --rm -e MAIL_SECRET setup`.
  setup:
    profiles: [setup]
    image: ${TAFFRAIL_IMAGES:-taffrail}-gateway:${TAFFRAIL_VERSION:-local}
    restart: "no"
    depends_on:
      gateway-1: {condition: service_healthy}
      gateway-2: {condition: service_healthy}
    command: apply /etc/taffrail/setup/taffrail.yaml ${SETUP_OPTIONS:-}
    healthcheck: {disable: true}
    environment:
      TAFFRAIL_BROKERS: broker-1:9092,broker-2:9092,broker-3:9092
      TAFFRAIL_HTTP: http://gateway-1:8080
      TAFFRAIL_CONNECT: ${TAFFRAIL_GATEWAY_CONNECTURL:-}
    volumes: ["${SETUP_DIRECTORY:-./setup}:/etc/taffrail/setup:ro,z"]

  prometheus:
    <<: *service
    profiles: [observability]
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    volumes:
      - ./deploy/observability/prometheus:/etc/prometheus:ro,z
      - prometheus:/prometheus
    # It has no port, because it checks neither credentials nor host names. Query it through Grafana.
  grafana:
    <<: *service
    profiles: [observability]
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.1.0}
    environment:
      # Read-only access needs no login. To make changes, sign in as admin with GRAFANA_PASSWORD.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:-}
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "${GRAFANA_WITHOUT_ADMIN:-true}"
      # Other names are redirected, so that a web page cannot read it through DNS rebinding.
      GF_SERVER_DOMAIN: ${TAFFRAIL_HOST:-localhost}
      GF_SERVER_ENFORCE_DOMAIN: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
    volumes:
      - ./deploy/observability/grafana/provisioning:/etc/grafana/provisioning:ro,z
      - ./deploy/observability/grafana/dashboards:/var/lib/grafana/dashboards:ro,z
      - grafana:/var/lib/grafana
    depends_on: [prometheus]
    ports: ["${TAFFRAIL_BIND:-127.0.0.1}:3000:3000"]

volumes:
  controller-1:
  controller-2:
  controller-3:
  broker-1:
  broker-2:
  broker-3:
  connect:
  backups:
  prometheus:
  grafana:
