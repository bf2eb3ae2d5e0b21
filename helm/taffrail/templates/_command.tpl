{{/*
Pods that run the command line against this release, as a super user. Each template takes the root, the component and its values.
*/}}

{{- define "taffrail.command.authenticates" -}}
{{- $security := (index . 0).Values.security -}}
{{- if and $security.enabled (or (index . 2).userSecretName (not $security.transition)) -}}true{{- end -}}
{{- end -}}

{{/* The set-up uses HTTP, which can have TLS without authentication. */}}
{{- define "taffrail.command.needsAuthority" -}}
{{- if or (include "taffrail.command.authenticates" .) (and (eq (index . 1) "setup") (index . 0).Values.tls.enabled) -}}true{{- end -}}
{{- end -}}

{{/* The container, except for its arguments and mounts. */}}
{{- define "taffrail.command.container" -}}
{{- $root := index . 0 -}}{{- $kind := index . 1 -}}{{- $values := index . 2 -}}
{{- $authenticates := include "taffrail.command.authenticates" . -}}
name: {{ $kind }}
image: {{ include "taffrail.image" (list $root "gateway") }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
command:
  - bash
  - -c
  # Credentials are escaped for the JAAS syntax, and then for the properties file.
  - |
    escaped() { printenv "$1" | sed 's/[\\"]/\\&/g; s/\\/&&/g'; }
    printenv CLIENT_PROPERTIES >/tmp/client.properties
{{- if $authenticates }}
    printf 'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";\n' \
      "`escaped {{ upper $kind }}_USER`" "`escaped {{ upper $kind }}_PASSWORD`" >>/tmp/client.properties
{{- end }}
    exec taffrail --command-config /tmp/client.properties "$@"
  - taffrail
env:
{{- if $authenticates }}
{{- $user := required (printf "%s.userSecretName is empty: with security.enabled, specify a secret with the username and password of a super user" $kind) $values.userSecretName }}
  - name: {{ upper $kind }}_USER
    valueFrom:
      secretKeyRef: {name: {{ $user | quote }}, key: username}
  - name: {{ upper $kind }}_PASSWORD
    valueFrom:
      secretKeyRef: {name: {{ $user | quote }}, key: password}
{{- end }}
{{- if and (not $authenticates) (include "taffrail.command.needsAuthority" .) }}
  - {name: TAFFRAIL_SECURITY_TRUSTEDCAFILE, value: /etc/taffrail/tls/ca.crt}
{{- end }}
{{- if $values.jarsVolume }}
  - {name: CLASSPATH, value: "/etc/taffrail/jars/*"}
{{- end }}
{{- with $values.env }}
  {{- toYaml . | nindent 2 }}
{{- end }}
  # For `kubectl exec`.
  - {name: TAFFRAIL_CONFIG, value: /tmp/client.properties}
  - {name: TAFFRAIL_BROKERS, value: {{ include "taffrail.bootstrap" $root | quote }}}
  - name: CLIENT_PROPERTIES
    value: |
      bootstrap.servers={{ include "taffrail.bootstrap" $root }}
{{- if $authenticates }}
      security.protocol=SASL_SSL
      sasl.mechanism=SCRAM-SHA-512
      ssl.truststore.type=PEM
      ssl.truststore.location=/etc/taffrail/tls/ca.crt
{{- end }}
resources: {{- toYaml $values.resources | nindent 2 }}
securityContext: {{- include "taffrail.containerSecurity" $root | nindent 2 }}
{{- end -}}

{{- define "taffrail.command.mounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if include "taffrail.command.needsAuthority" . }}
- {name: authority, mountPath: /etc/taffrail/tls, readOnly: true}
{{- end }}
{{- end -}}

{{- define "taffrail.command.volumes" -}}
- name: tmp
  emptyDir: {}
{{- if include "taffrail.command.needsAuthority" . }}
- name: authority
  secret:
    secretName: {{ include "taffrail.tlsSecret" (index . 0) | quote }}
    items: [{key: ca.crt, path: ca.crt}]
    defaultMode: 0440
{{- end }}
{{- end -}}
