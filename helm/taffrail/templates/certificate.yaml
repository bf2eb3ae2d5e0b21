{{- if and .Values.tls.enabled .Values.tls.certManager.enabled }}
{{- $service := printf "%s-gateway" (include "taffrail.name" .) }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "taffrail.name" . }}
  labels: {{- include "taffrail.labels" (list . "gateway") | nindent 4 }}
spec:
  secretName: {{ include "taffrail.tlsSecret" . | quote }}
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef:
    name: {{ required "tls.certManager.issuer.name is empty: specify the cert-manager issuer" .Values.tls.certManager.issuer.name | quote }}
    kind: {{ .Values.tls.certManager.issuer.kind }}
{{- if .Values.security.enabled }}
  # Kafka's settings require the key and the certificates in one file.
  additionalOutputFormats: [{type: CombinedPEM}]
{{- end }}
  dnsNames:
    - {{ $service }}
    - {{ $service }}.{{ .Release.Namespace }}
    - {{ $service }}.{{ .Release.Namespace }}.svc
    - {{ $service }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- if .Values.security.enabled }}
{{- $bootstrap := printf "%s-bootstrap" (include "taffrail.name" .) }}
    - {{ $bootstrap }}
    - {{ $bootstrap }}.{{ .Release.Namespace }}
    - {{ $bootstrap }}.{{ .Release.Namespace }}.svc
    - {{ $bootstrap }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- range $kind := list "controllers" "brokers" "gateways" }}
    - {{ printf "*.%s" (include "taffrail.podDomain" (list $ $kind)) | quote }}
{{- end }}
{{- end }}
{{- $hosts := default list .Values.tls.certManager.dnsNames }}
{{- if and .Values.security.enabled .Values.external.enabled }}
{{- $hosts = include "taffrail.externalHosts" . | splitList " " | concat $hosts | compact | uniq }}
{{- end }}
{{- $addresses := list }}
{{- range $hosts }}
{{- if regexMatch "^[0-9]+([.][0-9]+){3}$" . }}
{{- $addresses = append $addresses . }}
{{- else }}
    - {{ . | quote }}
{{- end }}
{{- end }}
{{- with $addresses }}
  ipAddresses: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}
