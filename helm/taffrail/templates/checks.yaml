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
{{- include "taffrail.checkPods" (list $ $kind $live) -}}
{{- end -}}
{{- end -}}
{{- if include "taffrail.isConnected" . }}{{ include "taffrail.checkGateways" . }}{{ end -}}
{{- range $kind := list "controller" "broker" "gateway" "connect" -}}
{{- $values := get $.Values $kind -}}
{{- with dig "limits" "memory" "" (default dict $values.resources) -}}
{{- $heap := include "taffrail.bytes" (printf "%si" (upper $values.heap)) | int64 -}}
{{- if ge $heap (include "taffrail.bytes" . | int64) -}}
{{- fail (printf "%s.heap=%s does not fit in %s.resources.limits.memory=%v, so the pod would be killed. Lower the heap or raise the limit." $kind $values.heap $kind .) -}}
{{- end -}}
{{- end -}}
{{- end -}}
