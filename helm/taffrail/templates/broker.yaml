{{- $name := include "taffrail.name" . }}
{{- $tiers := default dict .Values.tieredStorage }}
# Each broker's own address.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-brokers
  labels: {{- include "taffrail.labels" (list . "broker") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "taffrail.selector" (list . "broker") | nindent 4 }}
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: kafka, port: 9092, targetPort: kafka}
---
# The bootstrap service for clients: any broker that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-bootstrap
  labels: {{- include "taffrail.labels" (list . "broker") | nindent 4 }}
spec:
  selector: {{- include "taffrail.selector" (list . "broker") | nindent 4 }}
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-broker
  labels: {{- include "taffrail.labels" (list . "broker") | nindent 4 }}
spec:
  serviceName: {{ $name }}-brokers
  replicas: {{ .Values.broker.replicas }}
  podManagementPolicy: Parallel
  updateStrategy: {type: {{ default "RollingUpdate" .Values.updateStrategy }}}
  # A broker is ready when it is in sync again; only then does Kubernetes restart the next one.
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {{- include "taffrail.selector" (list . "broker") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "taffrail.labels" (list . "broker") | nindent 8 }}
{{- with .Values.broker.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
{{- end }}
    spec:
{{- include "taffrail.podSpec" (list . "broker" .Values.broker) | nindent 6 }}
{{- if .Values.rack.enabled }}
      initContainers: {{- include "taffrail.rackReader" (list . "broker") | nindent 8 }}
{{- end }}
      containers:
        - name: broker
          image: {{ include "taffrail.image" (list . "broker") }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: kafka, containerPort: 9092}
{{- if .Values.external.enabled }}
            - {name: external, containerPort: 19092}
{{- end }}
          env: {{- include "taffrail.brokerEnv" . | include "taffrail.uniqueEnv" | nindent 12 }}
{{- with $tiers.secretName }}
          envFrom:
            - secretRef: {name: {{ . | quote }}}
{{- end }}
{{- include "taffrail.probes" (ternary "HTTPS" "HTTP" .Values.security.enabled) | nindent 10 }}
          resources: {{- toYaml .Values.broker.resources | nindent 12 }}
          securityContext: {{- include "taffrail.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/taffrail}
            - {name: tmp, mountPath: /tmp}
{{- if .Values.security.enabled }}
            - {name: tls, mountPath: /etc/taffrail/tls, readOnly: true}
{{- end }}
{{- include "taffrail.securityMounts" . | nindent 12 }}
{{- if .Values.rack.enabled }}
            - {name: rack, mountPath: /run/taffrail, readOnly: true}
{{- end }}
{{- if $tiers.caSecretName }}
            - {name: storage-ca, mountPath: /etc/taffrail/storage, readOnly: true}
{{- end }}
{{- if $tiers.volume }}
            - {name: tiers, mountPath: /tiers}
{{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
{{- if .Values.security.enabled }}
{{- include "taffrail.tlsVolume" . | nindent 8 }}
{{- end }}
{{- include "taffrail.securityVolumes" . | nindent 8 }}
{{- if .Values.rack.enabled }}
{{- include "taffrail.rackVolumes" . | nindent 8 }}
{{- end }}
{{- with $tiers.caSecretName }}
        - name: storage-ca
          secret:
            secretName: {{ . | quote }}
            items: [{key: ca.crt, path: ca.crt}]
{{- end }}
{{- with $tiers.volume }}
        - name: tiers
{{- toYaml . | nindent 10 }}
{{- end }}
  volumeClaimTemplates: {{- include "taffrail.claim" (list . "broker" .Values.broker.storage) | nindent 4 }}

{{- define "taffrail.brokerEnv" }}
- name: POD_NAME
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
- name: TAFFRAIL_INDEX
{{- include "taffrail.index" . | nindent 2 }}
- name: TAFFRAIL_BROKER_NODEID
  value: $(TAFFRAIL_INDEX)
- name: TAFFRAIL_BROKER_CONTROLLERS
  value: {{ include "taffrail.controllers" . }}
- name: TAFFRAIL_BROKER_ADVERTISEDHOST
  value: $(POD_NAME).{{ include "taffrail.podDomain" (list . "brokers") }}
{{- if .Values.rack.enabled }}
- name: TAFFRAIL_RACK_FILE
  value: /run/taffrail/rack
{{- end }}
{{- if .Values.external.enabled }}
- name: TAFFRAIL_BROKER_FURTHERLISTENERS
  value: EXTERNAL://0.0.0.0:19092
- name: TAFFRAIL_BROKER_FURTHERADVERTISED
  value: {{ printf "EXTERNAL://%s" .Values.external.advertised.broker | quote }}
{{- end }}
{{ include "taffrail.storageEnv" (default dict .Values.tieredStorage) }}
{{ include "taffrail.securityEnv" . }}
{{- if .Values.security.enabled }}
{{ include "taffrail.httpTlsEnv" (list . "broker") }}
{{- end }}
{{ include "taffrail.env" (list . .Values.broker) }}
{{- end }}

{{- define "taffrail.storageEnv" }}
{{- $url := default "" .url }}
{{- if and (hasPrefix "file:" $url) (not .volume) }}
{{- fail "tieredStorage.volume is empty: a file URL needs a volume that all brokers share" }}
{{- end }}
{{- if and (hasPrefix "s3:" $url) (not .secretName) (not .credentials) }}
{{- fail "tieredStorage.secretName is empty: specify a secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or set tieredStorage.credentials" }}
{{- end }}
{{- range $name, $value := dict "URL" .url "S3ENDPOINT" .endpoint "S3REGION" .region "S3ADDRESSING" .addressing "S3CREDENTIALS" .credentials "S3CAFILE" (and .caSecretName "/etc/taffrail/storage/ca.crt") }}
{{- if $value }}
- name: TAFFRAIL_STORAGE_{{ $name }}
  value: {{ $value | quote }}
{{- end }}
{{- end }}
{{- end }}
