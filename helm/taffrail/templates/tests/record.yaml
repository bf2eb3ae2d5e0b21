{{- /* Where users sign in, the test would need one. */}}
{{- if not .Values.security.enabled }}
# `helm test RELEASE`: writes a record and reads it back.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "taffrail.name" . }}-test
  labels: {{- include "taffrail.labels" (list . "test") | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
{{- if not .Values.platformAssignsUser }}
    runAsUser: 10001
    runAsGroup: 10001
{{- end }}
    seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
  imagePullSecrets:
{{- range . }}
    - name: {{ . | quote }}
{{- end }}
{{- end }}
  containers:
    - name: test
      image: {{ include "taffrail.image" (list . "gateway") }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [/opt/taffrail/bin/record-test]
      args: [{{ include "taffrail.bootstrap" . | quote }}, helm-test]
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 512Mi}
      securityContext: {{- include "taffrail.containerSecurity" . | nindent 8 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: tmp
      emptyDir: {}
{{- end }}
