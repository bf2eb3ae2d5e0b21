{{- if (default dict .Values.backup).enabled }}
{{- $backup := .Values.backup }}
{{- $target := required "backup.target is empty: specify s3://BUCKET/PREFIX, or file:///backups with backup.volume" $backup.target }}
{{- if and (hasPrefix "file:" $target) (not $backup.volume) }}
{{- fail "backup.volume is empty: a file target needs a volume, such as {persistentVolumeClaim: {claimName: backups}}" }}
{{- end }}
{{- $pod := list . "backup" $backup }}
apiVersion: batch/v1
kind: CronJob
metadata:
  # The names of its jobs add 11 characters.
  name: {{ include "taffrail.name" . | trunc 45 | trimSuffix "-" }}-backup
  labels: {{- include "taffrail.labels" (list . "backup") | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels: {{- include "taffrail.labels" (list . "backup") | nindent 12 }}
        spec:
          restartPolicy: Never
{{- include "taffrail.podSpec" $pod | nindent 10 }}
          containers:
            - args: {{- concat (list "backup" "create" $target "--keep" (toString $backup.keep)) $backup.options | toYaml | nindent 16 }}
{{- include "taffrail.command.container" $pod | nindent 14 }}
{{- with $backup.secretName }}
              envFrom:
                - secretRef: {name: {{ . | quote }}}
{{- end }}
              volumeMounts: {{- include "taffrail.command.mounts" $pod | nindent 16 }}
{{- if $backup.volume }}
                - {name: backups, mountPath: /backups}
{{- end }}
          volumes: {{- include "taffrail.command.volumes" $pod | nindent 12 }}
{{- with $backup.volume }}
            - name: backups
{{- toYaml . | nindent 14 }}
{{- end }}
{{- end }}
