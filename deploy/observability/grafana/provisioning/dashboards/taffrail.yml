# The dashboards are mounted at /var/lib/grafana/dashboards.
apiVersion: 1
providers:
  - name: taffrail
    folder: Taffrail
    type: file
    allowUiUpdates: false
    options:
      path: /var/lib/grafana/dashboards
