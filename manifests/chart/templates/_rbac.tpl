{{/*
Grants rules in all managed namespaces: with a ClusterRole, or with a Role in each namespace if the namespaces are listed.
It takes "root", "component", "rules" (YAML), and optionally "name" and "annotations".
*/}}
{{- define "gitopskafka.grant" -}}
{{- $grant := . -}}
{{- range include "gitopskafka.namespaces" .root | fromJsonArray | default (list "") }}
{{ include "gitopskafka.role" (merge (dict "namespace" .) (omit $grant "namespace")) }}
{{- end }}
{{- end }}

{{/* A role and its binding to the service account of the component. Without "namespace", both are cluster-scoped. */}}
{{- define "gitopskafka.role" -}}
{{- $name := .name | default (printf "gitopskafka-%s" .component) -}}
{{- $kind := "Role" -}}
{{- $metadata := dict "name" $name "labels" (include "gitopskafka.labels" . | fromYaml) -}}
{{- with .annotations }}{{ $_ := set $metadata "annotations" . }}{{ end -}}
{{- if .namespace -}}
{{- $_ := set $metadata "namespace" .namespace -}}
{{- else -}}
{{- $kind = "ClusterRole" -}}
{{- $_ := set $metadata "name" (print $name (include "gitopskafka.suffix" .root)) -}}
{{- end -}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: {{- toYaml $metadata | nindent 2 }}
rules: {{- fromYamlArray .rules | toYaml | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $metadata.name }}}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-{{ .component }}, namespace: {{ quote .root.Release.Namespace }}}
{{- end }}

{{/*
Grants the rules of a component. Its rules for cluster-scoped objects share the ClusterRole if all namespaces are managed,
get their own ClusterRole if the namespaces are listed, and are omitted from a namespace-scoped release.
*/}}
{{- define "gitopskafka.componentRoles" -}}
{{- $rules := include (printf "gitopskafka.rules.%s" .component) .root -}}
{{- $clusterRules := include (printf "gitopskafka.clusterRules.%s" .component) .root | trim -}}
{{- $role := pick . "root" "component" -}}
{{- if include "gitopskafka.namespaces" .root | fromJsonArray -}}
{{ include "gitopskafka.grant" (merge (dict "rules" $rules "name" .namespacedName) $role) }}
{{- if and $clusterRules (not .root.Values.namespaceScoped) }}
{{ include "gitopskafka.role" (merge (dict "rules" $clusterRules) $role) }}
{{- end }}
{{- else -}}
{{ include "gitopskafka.role" (merge (dict "rules" (print $rules "\n" $clusterRules)) $role) }}
{{- end }}
{{- end }}

{{/* Grants a component access to the Leases in the release namespace, unless leader election is disabled. */}}
{{- define "gitopskafka.leaseRole" -}}
{{- if include "gitopskafka.hasLeaderElection" .root -}}
{{- $rules := include (printf "gitopskafka.leaseRules.%s" .component) .root -}}
{{- $name := printf "gitopskafka-%s-leases" .component -}}
{{ include "gitopskafka.role" (merge (dict "name" $name "namespace" .root.Release.Namespace "rules" $rules) (pick . "root" "component")) }}
{{- end }}
{{- end }}
