{{- /* The policies of a release apply to the namespaces that it manages, so that several releases can share a cluster. */}}
{{- if not .Values.namespaceScoped }}
{{- $labels := include "gitopskafka.labels" (dict "root" $) | fromYaml }}
{{- range .Files.Get "files/policies.yaml" | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- $name := print $object.metadata.name (include "gitopskafka.suffix" $) }}
{{- $_ := set $object "metadata" (dict "name" $name "labels" $labels) }}
{{- if $object.spec.policyName }}
{{- $_ := set $object.spec "policyName" $name }}
{{- with include "gitopskafka.namespaces" $ | fromJsonArray }}
{{- $managed := dict "key" "kubernetes.io/metadata.name" "operator" "In" "values" . }}
{{- $_ := set $object.spec "matchResources" (dict "namespaceSelector" (dict "matchExpressions" (list $managed))) }}
{{- end }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
