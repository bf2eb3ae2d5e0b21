{{/* The prefix of all names. */}}
{{- define "taffrail.name" -}}
{{- default .Release.Name .Values.nameOverride | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* The labels that select pods; never changed, since StatefulSets keep theirs. Argument: (list $ "broker") */}}
{{- define "taffrail.selector" -}}
app.kubernetes.io/name: taffrail
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{- define "taffrail.labels" -}}
{{ include "taffrail.selector" . }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (index . 0).Release.Service }}
helm.sh/chart: {{ printf "%s-%s" (index . 0).Chart.Name (index . 0).Chart.Version }}
{{- end -}}

{{- define "taffrail.serviceAccount" -}}
{{- default (include "taffrail.name" .) .Values.serviceAccount.name -}}
{{- end -}}

{{- define "taffrail.tlsSecret" -}}
{{- default (printf "%s-tls" (include "taffrail.name" .)) .Values.tls.secretName -}}
{{- end -}}

{{/* Argument: (list $ "broker") */}}
{{- define "taffrail.image" -}}
{{- $image := (index . 0).Values.image -}}
{{ printf "%s-%s:%s" $image.repository (index . 1) (default (index . 0).Chart.AppVersion $image.tag) }}
{{- end -}}

{{/* The domain of a headless service's pods. Argument: (list $ "controllers") */}}
{{- define "taffrail.podDomain" -}}
{{ include "taffrail.name" (index . 0) }}-{{ index . 1 }}.{{ (index . 0).Release.Namespace }}.svc.{{ (index . 0).Values.clusterDomain }}
{{- end -}}

{{/* The addresses of all controllers, for brokers and gateways. */}}
{{- define "taffrail.controllers" -}}
{{- $all := list -}}
{{- range $i := until (int .Values.controller.replicas) -}}
{{- $all = append $all (printf "%s-controller-%d.%s:9093" (include "taffrail.name" $) $i (include "taffrail.podDomain" (list $ "controllers"))) -}}
{{- end -}}
{{- join "," $all -}}
{{- end -}}

{{/* The addresses of all controllers, for the controllers themselves. */}}
{{- define "taffrail.peers" -}}
{{- $all := list -}}
{{- range $i := until (int .Values.controller.replicas) -}}
{{- $all = append $all (printf "%d@%s-controller-%d.%s:9094" $i (include "taffrail.name" $) $i (include "taffrail.podDomain" (list $ "controllers"))) -}}
{{- end -}}
{{- join "," $all -}}
{{- end -}}

{{/* The bootstrap server for Kafka clients in the Kubernetes cluster. */}}
{{- define "taffrail.bootstrap" -}}
{{ include "taffrail.name" . }}-bootstrap.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9092
{{- end -}}

{{/* The host names and IP addresses that external Kafka clients connect to, separated by spaces. */}}
{{- define "taffrail.externalHosts" -}}
{{- $hosts := list (default "" .Values.external.bootstrapHost) -}}
{{- range $kind := list "broker" "gateway" -}}
{{- range $i := until (int (get $.Values $kind).replicas) -}}
{{- $host := get $.Values.external.advertised $kind | splitList ":" | first | replace "{index}" (toString $i) -}}
{{- range $sum := regexFindAll "[{][0-9]+[+]index[}]" $host -1 -}}
{{- $host = replace $sum (regexFind "[0-9]+" $sum | atoi | add $i | toString) $host -}}
{{- end -}}
{{- $hosts = append $hosts $host -}}
{{- end -}}
{{- end -}}
{{- $hosts | compact | uniq | join " " -}}
{{- end -}}
