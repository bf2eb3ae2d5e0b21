{{- if .Values.backup.enabled }}
{{- $backup := .Values.backup }}
{{- $target := required "backup.target is empty: specify s3://BUCKET/PREFIX, or file:///backups with backup.volume" $backup.target }}
{{- if and (hasPrefix "file:" $target) (not $backup.volume) }}
{{- fail "backup.volume is empty: a file target needs a volume, such as {persistentVolumeClaim: {claimName: backups}}" }}
{{- end }}
{{- $authenticates := and .Values.security.enabled (or $backup.userSecretName (not .Values.security.transition)) }}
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
{{- include "taffrail.podSpec" (list . "backup" $backup) | nindent 10 }}
          containers:
            - name: backup
              image: {{ include "taffrail.image" (list . "gateway") }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command:
                - bash
                - -c
                # Credentials are escaped for the JAAS syntax, and then for the properties file.
                - |
                  escaped() { printenv "$1" | sed 's/[\\"]/\\&/g; s/\\/&&/g'; }
                  printenv CLIENT_PROPERTIES >/tmp/client.properties
{{- if $authenticates }}
                  printf 'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";\n' \
                    "`escaped BACKUP_USER`" "`escaped BACKUP_PASSWORD`" >>/tmp/client.properties
{{- end }}
                  exec taffrail --command-config /tmp/client.properties "$@"
                - taffrail
              args: {{- concat (list "backup" "create" $target "--keep" (toString $backup.keep)) $backup.options | toYaml | nindent 16 }}
{{- with $backup.secretName }}
              envFrom:
                - secretRef: {name: {{ . | quote }}}
{{- end }}
              env:
{{- if $authenticates }}
{{- $user := required "backup.userSecretName is empty: with security.enabled, specify a secret with the username and password of a super user" $backup.userSecretName }}
                - name: BACKUP_USER
                  valueFrom:
                    secretKeyRef: {name: {{ $user | quote }}, key: username}
                - name: BACKUP_PASSWORD
                  valueFrom:
                    secretKeyRef: {name: {{ $user | quote }}, key: password}
{{- end }}
                - name: CLIENT_PROPERTIES
                  value: |
                    bootstrap.servers={{ include "taffrail.bootstrap" . }}
{{- if $authenticates }}
                    security.protocol=SASL_SSL
                    sasl.mechanism=SCRAM-SHA-512
                    ssl.truststore.type=PEM
                    ssl.truststore.location=/etc/taffrail/tls/ca.crt
{{- end }}
              resources: {{- toYaml $backup.resources | nindent 16 }}
              securityContext: {{- include "taffrail.containerSecurity" . | nindent 16 }}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
{{- if $backup.volume }}
                - {name: backups, mountPath: /backups}
{{- end }}
{{- if $authenticates }}
                - {name: authority, mountPath: /etc/taffrail/tls, readOnly: true}
{{- end }}
          volumes:
            - name: tmp
              emptyDir: {}
{{- with $backup.volume }}
            - name: backups
{{- toYaml . | nindent 14 }}
{{- end }}
{{- if $authenticates }}
            - name: authority
              secret:
                secretName: {{ include "taffrail.tlsSecret" . | quote }}
                items: [{key: ca.crt, path: ca.crt}]
                defaultMode: 0440
{{- end }}
{{- end }}
