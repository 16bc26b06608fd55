{{- $monitoring := .Values.monitoring }}
{{- $self := dict "root" $ "name" "gitopskafka" "extra" $monitoring.labels }}
{{- if $monitoring.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka}
  podMetricsEndpoints:
    {{- range list "http" "health" }}
    - port: {{ . }}
      {{- /* Otherwise Prometheus replaces the namespace of a cluster with the namespace of the worker. */}}
      honorLabels: true
      {{- with $monitoring.podMonitor.interval }}
      interval: {{ . }}
      {{- end }}
    {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- include "gitopskafka.metadata" (merge (dict "name" "gitopskafka-backups") $self) | nindent 2 }}
spec:
  {{- with include "gitopskafka.namespaces" $ | fromJsonArray }}
  namespaceSelector: {matchNames: {{ toJson . }}}
  {{- else }}
  namespaceSelector: {any: true}
  {{- end }}
  selector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [gitopskafka-backup, gitopskafka-restore]}
  podMetricsEndpoints:
    - port: http
      {{- with $monitoring.podMonitor.interval }}
      interval: {{ . }}
      {{- end }}
{{- if $monitoring.podMonitor.kafka }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- include "gitopskafka.metadata" (merge (dict "name" "gitopskafka-kafka") $self) | nindent 2 }}
spec:
  {{- with include "gitopskafka.namespaces" $ | fromJsonArray }}
  namespaceSelector: {matchNames: {{ toJson . }}}
  {{- else }}
  namespaceSelector: {any: true}
  {{- end }}
  selector:
    matchLabels: {app.kubernetes.io/name: kafka, app.kubernetes.io/managed-by: gitopskafka}
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - {sourceLabels: [__meta_kubernetes_pod_label_gitopskafka_io_cluster], targetLabel: cluster}
      {{- with $monitoring.podMonitor.interval }}
      interval: {{ . }}
      {{- end }}
{{- end }}
{{- end }}

{{- if $monitoring.alerts.enabled }}
{{- $groups := list }}
{{- $unknown := $monitoring.alerts.disabled }}
{{- range $group := (.Files.Get "files/alerts.yaml" | fromYaml).groups }}
{{- $rules := list }}
{{- range $group.rules }}
{{- $unknown = without $unknown .alert }}
{{- if not (has .alert $monitoring.alerts.disabled) }}{{ $rules = append $rules . }}{{ end }}
{{- end }}
{{- if $rules }}{{ $groups = append $groups (set $group "rules" $rules) }}{{ end }}
{{- end }}
{{- with $unknown }}
{{- fail (printf "monitoring.alerts.disabled lists unknown alerts: %s; see 'gitopskafka docs guides/monitoring.md#alerts'" (join ", " .)) }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
