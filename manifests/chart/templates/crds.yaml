{{- /*
The CRDs are templates, because Helm never upgrades the files in crds/. Deleting a CRD deletes every Kafka cluster, so
the annotations keep Helm and Argo CD from doing that.
*/}}
{{- if and .Values.crds.install (not .Values.namespaceScoped) }}
{{- $annotations := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" }}
{{- $metadata := dict "labels" (include "gitopskafka.labels" (dict "root" $) | fromYaml) "annotations" $annotations }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
---
{{ $.Files.Get $path | replace "\nmetadata:\n  labels:\n    app.kubernetes.io/name: gitopskafka\n" (printf "\nmetadata:%s\n" (toYaml $metadata | nindent 2)) }}
{{- end }}
{{- end }}
