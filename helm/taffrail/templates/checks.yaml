{{- /* Renders nothing, and rejects an upgrade that would cause an outage or lose data. */ -}}
{{- range $kind := list "controller" "broker" -}}
{{- $live := dict -}}
{{- if include "taffrail.isConnected" $ -}}
{{- $live = lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-%s" (include "taffrail.name" $) $kind) -}}
{{- end -}}
{{- include "taffrail.checkScale" (list $ $kind $live) -}}
{{- if $live -}}
{{- include "taffrail.checkSecurity" (list $ $live) -}}
{{- include "taffrail.checkStorage" (list $ $kind $live) -}}
{{- end -}}
{{- end -}}
{{- if include "taffrail.isConnected" . }}{{ include "taffrail.checkGateways" . }}{{ end -}}
