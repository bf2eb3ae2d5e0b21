{{- $name := include "taffrail.name" . }}
{{- with .Values.monitoring }}
{{- if .serviceMonitor.enabled }}
---
# One service of each kind has the port; the kind of the pod becomes the label `role`, which the rules and dashboards use.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{- include "taffrail.labels" (list $ "monitoring") | nindent 4 }}
{{- with .serviceMonitor.labels }}
{{- toYaml . | nindent 4 }}
{{- end }}
spec:
  # The alerts select the nodes by the job "taffrail", so its name must not depend on the release.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: taffrail
      app.kubernetes.io/instance: {{ $.Release.Name }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [controller, broker, gateway]}
  endpoints:
{{- $all := "controller|broker|gateway" }}
{{- $schemes := ternary (dict "http" "controller|broker" "https" "gateway") (dict "http" $all) $.Values.tls.enabled }}
{{- if $.Values.security.enabled }}{{ $schemes = dict "https" $all }}{{ end }}
{{- range $scheme, $kinds := $schemes }}
    - port: http
      path: /actuator/prometheus
      interval: {{ $.Values.monitoring.serviceMonitor.interval }}
      scheme: {{ $scheme }}
      # Some metrics have their own labels `role` and `service`.
      honorLabels: true
{{- if eq $scheme "https" }}
      # Prometheus connects to the addresses of pods, which are not in the certificate.
      tlsConfig: {insecureSkipVerify: true}
{{- end }}
{{- if and $.Values.security.enabled (or $.Values.monitoring.serviceMonitor.userSecretName (not $.Values.security.transition)) }}
{{- $user := required "monitoring.serviceMonitor.userSecretName is empty: with security.enabled, metrics require authentication; specify a secret with username and password" $.Values.monitoring.serviceMonitor.userSecretName }}
      basicAuth:
        username: {name: {{ $user | quote }}, key: username}
        password: {name: {{ $user | quote }}, key: password}
{{- end }}
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          regex: {{ $kinds }}
          action: keep
        # Some kinds have two services; this rule keeps one of them, so that each pod is scraped once.
        - sourceLabels: [__meta_kubernetes_service_name]
          regex: {{ $name }}-(controllers|brokers|gateway)
          action: keep
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: role
        # The rules and dashboards tell the releases of a namespace apart by this label.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance]
          targetLabel: release
{{- end }}
{{- end }}
{{- if .prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- include "taffrail.labels" (list $ "monitoring") | nindent 4 }}
{{- with .prometheusRule.labels }}
{{- toYaml . | nindent 4 }}
{{- end }}
spec:
  groups:
{{- range $path, $content := $.Files.Glob "files/rules/*.yml" }}
{{- toYaml ($content | toString | fromYaml).groups | nindent 4 }}
{{- else }} []
{{- end }}
{{- end }}
{{- if .dashboards.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboards
  labels: {{- include "taffrail.labels" (list $ "monitoring") | nindent 4 }}
{{- with .dashboards.labels }}
{{- toYaml . | nindent 4 }}
{{- end }}
data:
{{- range $path, $content := $.Files.Glob "files/dashboards/*.json" }}
  {{ base $path }}: {{ $content | toString | toJson }}
{{- else }} {}
{{- end }}
{{- end }}
{{- end }}
