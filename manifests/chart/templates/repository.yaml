{{- /*
A repository in the reconciler's settings has no GitSource. The reconciler reports its status in this ConfigMap, and the
CLI annotates it. The label makes the reconciler watch it.
*/}}
{{- if hasKey .Values.settings "Git__Url" }}
{{- $labels := dict "gitopskafka.io/cluster" "repository.gitopskafka" }}
{{- $rule := dict "apiGroups" (list "") "resources" (list "configmaps") "resourceNames" (list "gitopskafka-repository") "verbs" (list "patch") }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "gitopskafka.metadata" (dict "root" $ "name" "gitopskafka-repository" "extra" $labels) | nindent 2 }}
{{ include "gitopskafka.role" (dict "root" $ "component" "reconciler" "name" "gitopskafka-repository" "namespace" .Release.Namespace "rules" (toYaml (list $rule))) }}
{{- end }}
