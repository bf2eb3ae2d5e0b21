{{- $name := include "taffrail.name" . }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "taffrail.serviceAccount" . | quote }}
  labels: {{- include "taffrail.labels" (list . "account") | nindent 4 }}
{{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
{{- end }}
automountServiceAccountToken: false
{{- end }}
{{- if .Values.rack.enabled }}
---
# The downward API does not provide the labels of the node, so an init container reads them. Nodes belong to no namespace, so this needs a ClusterRole.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Namespace }}-{{ $name }}-rack
  labels: {{- include "taffrail.labels" (list . "account") | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Release.Namespace }}-{{ $name }}-rack
  labels: {{- include "taffrail.labels" (list . "account") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ .Release.Namespace }}-{{ $name }}-rack
subjects:
  - kind: ServiceAccount
    name: {{ include "taffrail.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace }}
{{- with (default dict .Values.tieredStorage).serviceAccountName }}
  - kind: ServiceAccount
    name: {{ . | quote }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
