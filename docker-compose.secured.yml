# The cluster of docker-compose.yml with encryption, authentication and authorization (docs/guides/security.md):
#
#   docker compose -f docker-compose.yml -f docker-compose.secured.yml up -d
#   docker compose cp gateway-1:/secured/clients ~/taffrail-clients      the first user's client.properties, and ca.pem to trust
#   curl --cacert ~/taffrail-clients/ca.pem -u admin https://localhost:8080/topics
#
# The first start creates the certificates and the first user. They are stored in the volume `secured`.
# Later starts renew the node certificate, and add TAFFRAIL_HOST to it. Give both files to every later `docker compose up`.
# Only ports that require authentication are published. This file needs Compose 2.24.4 or later.

x-security: &security
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: KAFKA:SASL_SSL,HOST:SASL_SSL,CONTROLLER:SASL_SSL
  KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512,SCRAM-SHA-256,PLAIN
  KAFKA_SSL_KEYSTORE_TYPE: PEM
  KAFKA_SSL_KEYSTORE_LOCATION: /secured/security/node.pem
  KAFKA_SSL_TRUSTSTORE_TYPE: PEM
  KAFKA_SSL_TRUSTSTORE_LOCATION: /secured/security/ca.pem
  KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  KAFKA_SUPER_USERS: User:admin
  TAFFRAIL_SECURITY_NODESECRETFILE: /secured/security/node.secret
  # HTTPS on all nodes, because metrics also require authentication.
  SERVER_SSL_CERTIFICATE: "file:/secured/security/node.pem"
  SERVER_SSL_CERTIFICATEPRIVATEKEY: "file:/secured/security/node.pem"
  SERVER_SSL_TRUSTCERTIFICATE: "file:/secured/security/ca.pem"

x-secured: &secured
  depends_on: {certificates: {condition: service_completed_successfully}}
  volumes: ["secured:/secured:ro"]

services:
  certificates:
    image: ${TAFFRAIL_IMAGES:-taffrail}-gateway:${TAFFRAIL_VERSION:-local}
    restart: "no"
    volumes: ["secured:/secured"]
    command:
      - bash
      - -c
      - >-
        set -e; if [[ -e /secured/security.properties ]]; then set -- --renew; else set -- --admin admin; fi;
        [[ $$1 == --renew && ! -e /secured/security/ca.key ]] || /opt/taffrail/bin/taffrail secure --data /secured "$$@"
        --host "${TAFFRAIL_HOST:-localhost}"
        --host controller-1 --host controller-2 --host controller-3
        --host broker-1 --host broker-2 --host broker-3 --host gateway-1 --host gateway-2;
        umask 077 && sed -n 's/.*password="\(.*\)";/\1/p' /secured/clients/client.properties > /secured/clients/password

  controller-1:
    <<: *secured
    environment: {<<: *security, TAFFRAIL_CONTROLLER_FIRSTUSERSFILE: /secured/security/first-users}
  controller-2:
    <<: *secured
    environment: {<<: *security, TAFFRAIL_CONTROLLER_FIRSTUSERSFILE: /secured/security/first-users}
  controller-3:
    <<: *secured
    environment: {<<: *security, TAFFRAIL_CONTROLLER_FIRSTUSERSFILE: /secured/security/first-users}
  broker-1: {<<: *secured, environment: *security}
  broker-2: {<<: *secured, environment: *security}
  broker-3: {<<: *secured, environment: *security}
  gateway-1: &gateway
    <<: *secured
    # For `docker compose exec gateway-1 taffrail …`, which runs as the first user.
    environment: {<<: *security, TAFFRAIL_CONFIG: /secured/clients/client.properties, TAFFRAIL_HTTP: "https://localhost:8080"}
  gateway-2: *gateway

  # Authenticates as the first user. In production, create a dedicated user (docs/guides/kafka-connect.md).
  connect:
    <<: *secured
    environment: {TAFFRAIL_CONFIG: /secured/clients/client.properties, CONNECT_SCHEMA_REGISTRY_URL: "https://gateway-1:8080"}
    # Its API has no TLS, so passwords must not cross a network. Use the dashboard, or `docker compose exec connect taffrail connector …`.
    ports: !reset []

  backup: {<<: *secured, environment: {TAFFRAIL_CONFIG: /secured/clients/client.properties}}
  mirror: {<<: *secured, environment: {TAFFRAIL_CONFIG: /secured/clients/client.properties}}
  setup: {<<: *secured, environment: {TAFFRAIL_CONFIG: /secured/clients/client.properties, TAFFRAIL_HTTP: "https://gateway-1:8080"}}

  # Scrapes metrics as the first user. In production, create a user with only DESCRIBE permission on the cluster.
  prometheus:
    <<: *secured
    # Only the nodes' user can read the volume.
    user: "0"
    command: ["--config.file=/etc/prometheus/secured.yml", "--storage.tsdb.path=/prometheus"]

  grafana:
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "false"
      GF_SERVER_DOMAIN: localhost
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "false"
    # Without a password, Grafana would accept its default one.
    entrypoint: [sh, -c, ': "$${GF_SECURITY_ADMIN_PASSWORD:?set GRAFANA_PASSWORD for the user admin}" && exec /run.sh']
    # It has no TLS, so the password must not cross a network.
    ports: !override ["127.0.0.1:3000:3000"]

volumes:
  secured:
