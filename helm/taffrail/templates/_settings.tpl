{{/* The variable of a setting. Taffrail's and Spring's names drop their dashes; Kafka's have a prefix.
     Nodes ignore a Taffrail or Spring name with that prefix, so those that the chart determines get it too: they would break the pods. Argument: the name */}}
{{- define "taffrail.variable" -}}
{{- if and (regexMatch "^(taffrail|server|spring|springdoc|management|logging)[.]" .) (not (include "taffrail.remedy" .)) -}}
{{ . | replace "-" "" | replace "." "_" | upper }}
{{- else -}}
KAFKA_{{ . | replace "_" "__" | replace "-" "___" | replace "." "_" | upper }}
{{- end -}}
{{- end -}}

{{/* The value to use instead of a setting that the chart or the image determines; empty for other settings. Argument: the name */}}
{{- define "taffrail.remedy" -}}
{{- $remedies := dict
  "(node|broker)[.]id|taffrail[.][a-z]+[.]node-id" "Ids follow the pods' ordinals; set broker.replicas, controller.replicas or gateway.replicas"
  "controller[.]quorum[.](voters|bootstrap[.]servers)|taffrail[.][a-z]+[.](peers|controllers|joinable)" "Set controller.replicas"
  "log[.]dirs?|metadata[.]log[.]dir|taffrail[.](data|controller[.]data-dir|broker[.]log-directories)" "Set broker.storage or controller.storage"
  "port|(advertised[.])?listeners|taffrail[.](advertise|[a-z]+[.](kafka-)?(host|port|advertised-.*|further-.*))" "Set external.enabled and external.advertised"
  "(management[.])?server[.](port|address)" "Set gateway.service or ingress"
  "server[.]ssl[.].*" "Set tls.enabled and tls.secretName, and other HTTPS options as variables in gateway.env"
  "taffrail[.](security[.]node-secret-file|controller[.]first-users-file)" "Set security.secretName"
  "taffrail[.]security[.]transition" "Set security.transition" -}}
{{- $name := . -}}
{{- range $pattern, $remedy := $remedies -}}
{{- if regexMatch (printf "^(%s)$" $pattern) $name }}{{ $remedy }}{{ end -}}
{{- end -}}
{{- end -}}
