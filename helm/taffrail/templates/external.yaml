{{- if .Values.external.enabled }}
{{- $name := include "taffrail.name" . }}
{{- $isNodePort := eq .Values.external.type "NodePort" }}
# One bootstrap address for external clients: any broker that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-external-bootstrap
  labels: {{- include "taffrail.labels" (list $ "broker") | nindent 4 }}
{{- with .Values.external.annotations.bootstrap }}
  annotations: {{- toYaml . | nindent 4 }}
{{- end }}
spec:
  type: {{ .Values.external.type }}
  externalTrafficPolicy: {{ ternary "Cluster" "Local" $isNodePort }}
  selector: {{- include "taffrail.selector" (list $ "broker") | nindent 4 }}
  ports:
    - name: external
      port: 9092
      targetPort: external
{{- if and $isNodePort .Values.external.nodePorts.bootstrap }}
      nodePort: {{ int .Values.external.nodePorts.bootstrap }}
{{- end }}
{{- range $kind := list "broker" "gateway" }}
{{- $sharesHost := not (contains "index}" (get $.Values.external.advertised $kind | splitList ":" | first)) }}
{{- range $i := until (int (get $.Values $kind).replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $kind }}-{{ $i }}
  labels: {{- include "taffrail.labels" (list $ $kind) | nindent 4 }}
{{- with get $.Values.external.annotations $kind }}
  annotations: {{- toYaml . | replace "{index}" (toString $i) | nindent 4 }}
{{- end }}
spec:
  type: {{ $.Values.external.type }}
  # Local keeps the clients' addresses, but opens a node port only on the pod's own node, which a host name for all pods does not lead to.
  externalTrafficPolicy: {{ ternary "Cluster" "Local" (and $isNodePort $sharesHost) }}
  # A broker can lead partitions before it is ready, while it still copies others.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $kind }}-{{ $i }}
  ports:
    - name: external
      port: 9092
      targetPort: external
{{- if $isNodePort }}
      nodePort: {{ add (get $.Values.external.nodePorts $kind) $i }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
