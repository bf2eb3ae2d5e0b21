{{- if and .Values.tls.enabled .Values.tls.certManager.enabled }}
{{- $service := printf "%s-gateway" (include "taffrail.name" .) }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "taffrail.name" . }}
  labels: {{- include "taffrail.labels" (list . "gateway") | nindent 4 }}
spec:
  secretName: {{ include "taffrail.tlsSecret" . }}
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  issuerRef:
    name: {{ required "tls.certManager.issuer.name is empty: specify the cert-manager issuer" .Values.tls.certManager.issuer.name }}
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
    - {{ include "taffrail.name" . }}-bootstrap.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- range $kind := list "controllers" "brokers" "gateways" }}
    - {{ printf "*.%s" (include "taffrail.podDomain" (list $ $kind)) | quote }}
{{- end }}
{{- end }}
{{- range .Values.tls.certManager.dnsNames }}
    - {{ . | quote }}
{{- end }}
{{- end }}
