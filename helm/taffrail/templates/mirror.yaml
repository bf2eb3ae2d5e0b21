{{- if (default dict .Values.mirror).enabled }}
{{- $mirror := .Values.mirror }}
{{- $pod := list . "mirror" $mirror }}
{{- $args := list "mirror" "run" "--source" (required "mirror.source is empty: specify the source cluster as HOST:PORT" $mirror.source) }}
{{- if $mirror.sourceSecretName }}
{{- $args = concat $args (list "--source-config" "/etc/taffrail/source/client.properties") }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "taffrail.name" . }}-mirror
  labels: {{- include "taffrail.labels" (list . "mirror") | nindent 4 }}
spec:
  # Two mirrors do no harm, so an update can start the new one first.
  replicas: 1
  selector:
    matchLabels: {{- include "taffrail.selector" (list . "mirror") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "taffrail.labels" (list . "mirror") | nindent 8 }}
    spec:
{{- include "taffrail.podSpec" $pod | nindent 6 }}
      containers:
        - args: {{- concat $args $mirror.options | toYaml | nindent 12 }}
{{- include "taffrail.command.container" $pod | nindent 10 }}
          volumeMounts: {{- include "taffrail.command.mounts" $pod | nindent 12 }}
{{- if $mirror.sourceSecretName }}
            - {name: source, mountPath: /etc/taffrail/source, readOnly: true}
{{- end }}
{{- if $mirror.jarsVolume }}
            - {name: jars, mountPath: /etc/taffrail/jars, readOnly: true}
{{- end }}
      volumes: {{- include "taffrail.command.volumes" $pod | nindent 8 }}
{{- with $mirror.sourceSecretName }}
        - name: source
          secret: {secretName: {{ . | quote }}, defaultMode: 0440}
{{- end }}
{{- with $mirror.jarsVolume }}
        - name: jars
          {{- toYaml . | nindent 10 }}
{{- end }}
{{- end }}
