{{- if (default dict .Values.setup).file }}
{{- $setup := .Values.setup }}
{{- $pod := list . "setup" $setup }}
{{- $name := include "taffrail.name" . }}
{{- $args := list "apply" "/etc/taffrail/setup/taffrail.yaml" "--http" (printf "%s://%s-gateway.%s.svc.%s:8080" (ternary "https" "http" .Values.tls.enabled) $name .Release.Namespace .Values.clusterDomain) }}
{{- if .Values.connect.enabled }}
{{- $args = concat $args (list "--connect" (printf "http://%s-connect:8083" $name)) }}
{{- end }}
{{- range $setup.prune }}
{{- $args = append $args (printf "--prune=%s" .) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-setup
  labels: {{- include "taffrail.labels" (list . "setup") | nindent 4 }}
data: {{- merge (dict "taffrail.yaml" $setup.file) (default dict $setup.files) | toYaml | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-setup
  labels: {{- include "taffrail.labels" (list . "setup") | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    # The job stays until the next release, because its log has the changes.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  # Without `helm --wait`, the first attempts precede the cluster.
  backoffLimit: 5
  template:
    metadata:
      labels: {{- include "taffrail.labels" (list . "setup") | nindent 8 }}
    spec:
      restartPolicy: Never
{{- include "taffrail.podSpec" $pod | nindent 6 }}
      containers:
        - args: {{- toYaml $args | nindent 12 }}
{{- include "taffrail.command.container" $pod | nindent 10 }}
{{- with $setup.secretName }}
          envFrom:
            - secretRef: {name: {{ . | quote }}}
{{- end }}
          volumeMounts: {{- include "taffrail.command.mounts" $pod | nindent 12 }}
            - {name: setup, mountPath: /etc/taffrail/setup, readOnly: true}
      volumes: {{- include "taffrail.command.volumes" $pod | nindent 8 }}
        - name: setup
          configMap: {name: {{ $name }}-setup}
{{- end }}
