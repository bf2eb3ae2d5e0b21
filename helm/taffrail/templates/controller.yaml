# The quorum. All pods start at once and have DNS names before they are ready. If each waited until the one before is ready, the quorum would never form.
{{- $name := include "taffrail.name" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-controllers
  labels: {{- include "taffrail.labels" (list . "controller") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "taffrail.selector" (list . "controller") | nindent 4 }}
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: nodes, port: 9093, targetPort: nodes}
    - {name: quorum, port: 9094, targetPort: quorum}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-controller
  labels: {{- include "taffrail.labels" (list . "controller") | nindent 4 }}
spec:
  serviceName: {{ $name }}-controllers
  replicas: {{ .Values.controller.replicas }}
  podManagementPolicy: Parallel
  updateStrategy: {type: {{ default "RollingUpdate" .Values.updateStrategy }}}
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {{- include "taffrail.selector" (list . "controller") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "taffrail.labels" (list . "controller") | nindent 8 }}
{{- with .Values.controller.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
{{- end }}
    spec:
{{- include "taffrail.podSpec" (list . "controller" .Values.controller) | nindent 6 }}
      containers:
        - name: controller
          image: {{ include "taffrail.image" (list . "controller") }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: nodes, containerPort: 9093}
            - {name: quorum, containerPort: 9094}
          env: {{- include "taffrail.controllerEnv" . | include "taffrail.uniqueEnv" | nindent 12 }}
{{- include "taffrail.probes" (ternary "HTTPS" "HTTP" .Values.security.enabled) | nindent 10 }}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          securityContext: {{- include "taffrail.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/taffrail}
            - {name: tmp, mountPath: /tmp}
{{- if .Values.security.enabled }}
            - {name: tls, mountPath: /etc/taffrail/tls, readOnly: true}
{{- end }}
{{- include "taffrail.securityMounts" . | nindent 12 }}
      volumes:
        - name: tmp
          emptyDir: {}
{{- if .Values.security.enabled }}
{{- include "taffrail.tlsVolume" . | nindent 8 }}
{{- end }}
{{- include "taffrail.securityVolumes" . | nindent 8 }}
  volumeClaimTemplates: {{- include "taffrail.claim" (list . "controller" .Values.controller.storage) | nindent 4 }}

{{- define "taffrail.controllerEnv" }}
- name: TAFFRAIL_CONTROLLER_NODEID
{{- include "taffrail.index" . | nindent 2 }}
- name: TAFFRAIL_CONTROLLER_PEERS
  value: {{ if eq (int .Values.controller.replicas) 1 }}""{{ else }}{{ include "taffrail.peers" . }}{{ end }}
{{- if .Values.security.enabled }}
- name: TAFFRAIL_CONTROLLER_FIRSTUSERSFILE
  value: /etc/taffrail/security/first-users
{{- end }}
{{ include "taffrail.securityEnv" . }}
{{- if .Values.security.enabled }}
{{ include "taffrail.httpTlsEnv" (list . "controller") }}
{{- end }}
{{ include "taffrail.env" (list . .Values.controller) }}
{{- end }}
