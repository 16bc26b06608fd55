{{- $dashboards := .Values.monitoring.dashboards | default dict }}
{{- if $dashboards.enabled }}
{{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
{{- $name := printf "%s-dashboard" (base $path | trimSuffix ".json") }}
{{- $self := dict "root" $ "name" $name "namespace" $dashboards.namespace "extra" $dashboards.labels }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
  {{- with $dashboards.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{ base $path }}: | {{- $.Files.Get $path | trim | nindent 4 }}
{{- end }}
{{- end }}
