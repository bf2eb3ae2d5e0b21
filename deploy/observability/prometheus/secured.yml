# The same as prometheus.yml for nodes that require authentication (docker-compose.secured.yml).
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files:
  - rules/*.yml

scrape_configs:
  - job_name: taffrail
    metrics_path: /actuator/prometheus
    # taffrail_nodes has its own label `role`.
    honor_labels: true
    scheme: https
    tls_config: {ca_file: /secured/clients/ca.pem}
    basic_auth: {username: admin, password_file: /secured/clients/password}
    static_configs:
      - targets: [controller-1:8080, controller-2:8080, controller-3:8080]
        labels: {role: controller}
      - targets: [broker-1:8080, broker-2:8080, broker-3:8080]
        labels: {role: broker}
      - targets: [gateway-1:8080, gateway-2:8080]
        labels: {role: gateway}
