{{- if .Values.networkPolicy.enabled }}
{{- if and .Values.monitoring.serviceMonitor.enabled (not .Values.networkPolicy.monitoring) }}
{{- fail "networkPolicy.monitoring is empty, so Prometheus could not scrape the pods of monitoring.serviceMonitor. List its pods, such as [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]." }}
{{- end }}
{{- $ours := list }}
{{- range $kind := list "controller" "broker" "gateway" }}
{{- $ours = append $ours (dict "podSelector" (dict "matchLabels" (include "taffrail.selector" (list $ $kind) | fromYaml))) }}
{{- end }}
{{- $inside := $ours }}
{{- $kinds := list "controller" "broker" "gateway" }}
{{- if .Values.connect.enabled }}
{{- $inside = append $ours (dict "podSelector" (dict "matchLabels" (include "taffrail.selector" (list $ "connect") | fromYaml))) }}
{{- $kinds = append $kinds "connect" }}
{{- end }}
{{- range $kind := $kinds }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "taffrail.name" $ }}-{{ $kind }}
  labels: {{- include "taffrail.labels" (list $ $kind) | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "taffrail.selector" (list $ $kind) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
{{- if eq $kind "controller" }}
    - from: {{- toYaml $ours | nindent 8 }}
      ports: [{port: nodes}, {port: http}]
    - from: {{- toYaml (list (first $ours)) | nindent 8 }}
      ports: [{port: quorum}]
{{- else if eq $kind "connect" }}
    # Gateways, for the dashboard, and other workers.
    - from: {{- toYaml (slice $inside 2) | nindent 8 }}
      ports: [{port: http}]
{{- else }}
    - from: {{- toYaml $inside | nindent 8 }}
      ports: [{port: kafka}, {port: http}]
    - from:
        - podSelector:
            matchLabels: {{- include "taffrail.selector" (list $ "test") | nindent 14 }}
{{- range $command := list "backup" "mirror" }}
{{- if (get $.Values $command | default dict).enabled }}
        - podSelector:
            matchLabels: {{- include "taffrail.selector" (list $ $command) | nindent 14 }}
{{- end }}
{{- end }}
      ports: [{port: kafka}]
{{- /* An empty `from` would allow all sources. */}}
{{- with $.Values.networkPolicy.clients }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: kafka}{{ if eq $kind "gateway" }}, {port: http}{{ end }}]
{{- end }}
{{- $isPublished := or $.Values.ingress.enabled (ne $.Values.gateway.service.type "ClusterIP") }}
{{- if and (eq $kind "gateway") $isPublished (eq (toJson $.Values.networkPolicy.clients) `[{"podSelector":{}}]`) }}
    # An ingress controller or a load balancer is usually outside the namespace.
    - ports: [{port: http}]
{{- end }}
{{- if $.Values.external.enabled }}
    # Connections from outside have the address of the proxy or node that forwards them, so only the port is checked.
    - ports: [{port: external}]
{{- end }}
{{- end }}
{{- if and (default dict $.Values.setup).file (has $kind (list "gateway" "connect")) }}
    - from:
        - podSelector:
            matchLabels: {{- include "taffrail.selector" (list $ "setup") | nindent 14 }}
      ports: [{port: http}]
{{- end }}
{{- if and $.Values.networkPolicy.monitoring (ne $kind "connect") }}
    - from: {{- toYaml $.Values.networkPolicy.monitoring | nindent 8 }}
      ports: [{port: http}]
{{- end }}
{{- end }}
{{- end }}
