{{/*
Object names do not depend on the release name. They equal the names in manifests/install, and rule GEN-131 knows the
names of the service accounts. A namespace therefore holds at most one release.

Templates that describe one component take (dict "root" $ "component" NAME).
*/}}

{{/* The managed namespaces as a JSON list, which is empty if all namespaces are managed. */}}
{{- define "gitopskafka.namespaces" -}}
{{- if or .Values.watchNamespaces .Values.namespaceScoped -}}
{{- append .Values.watchNamespaces .Release.Namespace | uniq | sortAlpha | toJson -}}
{{- else -}}
[]
{{- end -}}
{{- end }}

{{/* The suffix of cluster-scoped names. It lets releases that manage different namespaces share a cluster. */}}
{{- define "gitopskafka.suffix" -}}
{{- if .Values.watchNamespaces }}-{{ .Release.Namespace }}{{ end -}}
{{- end }}

{{/* Not empty if the release has an admission webhook. */}}
{{- define "gitopskafka.hasWebhook" -}}
{{- if and .Values.webhook.enabled (not .Values.namespaceScoped) }}true{{ end -}}
{{- end }}

{{/* Not empty unless the settings disable leader election. */}}
{{- define "gitopskafka.hasLeaderElection" -}}
{{- if ne (lower (toString (get .Values.settings "LeaderElection__Enabled"))) "false" -}}
true
{{- else if gt (int .Values.reconciler.replicas) 1 -}}
{{- fail "settings.LeaderElection__Enabled is false, so reconciler.replicas must be 1" -}}
{{- end -}}
{{- end }}

{{/* Not empty if the worker labels the release namespace. */}}
{{- define "gitopskafka.labelsNamespace" -}}
{{- if and .Values.labelNamespace (not .Values.namespaceScoped) }}true{{ end -}}
{{- end }}

{{/* The Secret with the webhook's serving certificate. It is empty if the webhook issues its own certificate. */}}
{{- define "gitopskafka.certificateSecret" -}}
{{- ternary "gitopskafka-webhook-tls" .Values.webhook.certificateSecret .Values.webhook.certManager.enabled -}}
{{- end }}

{{/* The components that run, as a JSON list. */}}
{{- define "gitopskafka.components" -}}
["reconciler", "worker"{{ if include "gitopskafka.hasWebhook" . }}, "webhook"{{ end }}{{ if (.Values.console).enabled }}, "console"{{ end }}]
{{- end }}

{{- define "gitopskafka.image" -}}
{{- $image := .Values.image -}}
{{- $name := list (trimSuffix "/" $image.registry) $image.repository | compact | join "/" -}}
{{- if $image.digest -}}
{{ $name }}@{{ $image.digest }}
{{- else -}}
{{ $name }}:{{ $image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end }}

{{- define "gitopskafka.selector" -}}
app.kubernetes.io/name: gitopskafka
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{/* The labels of an object. The keys "component" and "extra" (a map of labels) are optional. */}}
{{- define "gitopskafka.labels" -}}
{{- $root := .root -}}
{{- $labels := dict
  "app.kubernetes.io/name" "gitopskafka"
  "app.kubernetes.io/instance" $root.Release.Name
  "app.kubernetes.io/version" $root.Chart.AppVersion
  "app.kubernetes.io/managed-by" $root.Release.Service
  "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_") -}}
{{- with .component }}{{ $_ := set $labels "app.kubernetes.io/component" . }}{{ end -}}
{{- merge $labels (.extra | default dict) $root.Values.commonLabels | toYaml -}}
{{- end }}

{{/* The name, namespace and labels of a namespaced object. The name defaults to gitopskafka-COMPONENT. */}}
{{- define "gitopskafka.metadata" -}}
name: {{ .name | default (printf "gitopskafka-%s" .component) }}
namespace: {{ .namespace | default .root.Release.Namespace | quote }}
labels: {{- include "gitopskafka.labels" . | nindent 2 }}
{{- end }}

{{/* The configuration keys of all processes, as a YAML map of strings. */}}
{{- define "gitopskafka.settings" -}}
{{- $events := .Values.events -}}
{{- $settings := dict
  "LeaderElection__Enabled" "true"
  "Hooks__SecretFile" "/etc/gitopskafka/hooks/secret" -}}
{{- if not (hasKey .Values.settings "Git__Url") }}{{ $_ := set $settings "Reconciler__GitSourcesOnly" "true" }}{{ end -}}
{{- if $events.bootstrapServers }}{{ $_ := set $settings "Bus__BootstrapServers" $events.bootstrapServers }}
{{- else }}{{ $settings = merge $settings (include "gitopskafka.eventClusterSettings" . | fromYaml) }}{{ end -}}
{{- with $events.topic }}{{ $_ := set $settings "Bus__Topic" . }}{{ end -}}
{{- with (.Values.console).url }}{{ $_ := set $settings "Console__Url" . }}{{ end -}}
{{- range $name, $value := $events.kafka }}{{ $_ := set $settings (print "Bus__Kafka__" $name) $value }}{{ end -}}
{{- with include "gitopskafka.namespaces" . | fromJsonArray }}{{ $_ := set $settings "Kubernetes__Namespace" (join "," .) }}{{ end -}}
{{- range $name, $value := .Values.settings }}{{ $_ := set $settings $name $value }}{{ end -}}
{{- /* toString would print a large number with an exponent. */ -}}
{{- range $name, $value := $settings }}
{{- if not (kindIs "string" $value) }}{{ $_ := set $settings $name (toJson $value) }}{{ end }}
{{- end -}}
{{- toYaml $settings -}}
{{- end }}

{{/* The keys of the event cluster that differ from the defaults. Its pods are placed like the other pods. */}}
{{- define "gitopskafka.eventClusterSettings" -}}
{{- $cluster := .Values.events.cluster -}}
{{- $template := deepCopy ($cluster.template | default dict) -}}
{{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- if and (get $.Values $field) (not (hasKey $template $field)) }}{{ $_ := set $template $field (get $.Values $field) }}{{ end }}
{{- end -}}
{{- if and (include "gitopskafka.arbitraryUserId" .) (not (hasKey $template "arbitraryUserId")) }}{{ $_ := set $template "arbitraryUserId" true }}{{ end -}}
{{- $settings := dict -}}
{{- if ne (int $cluster.replicas) 3 }}{{ $_ := set $settings "EventCluster__Replicas" (toString (int $cluster.replicas)) }}{{ end -}}
{{- with $template }}{{ $_ := set $settings "EventCluster__Template" (toJson .) }}{{ end -}}
{{- range $name, $value := dict "Version" $cluster.version "Image" $cluster.image "StorageSize" $cluster.storage.size "StorageClass" $cluster.storage.className "Memory" $cluster.memory "Heap" $cluster.heap }}
{{- with $value }}{{ $_ := set $settings (print "EventCluster__" $name) . }}{{ end }}
{{- end -}}
{{- toYaml $settings -}}
{{- end }}

{{/* Not empty if the platform assigns the user ids of pods. */}}
{{- define "gitopskafka.arbitraryUserId" -}}
{{- $mode := toString .Values.arbitraryUserId -}}
{{- if or (eq $mode "true") (and (eq $mode "auto") (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}true{{ end -}}
{{- end }}
