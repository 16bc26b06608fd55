{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- if and .Values.monitoring.podMonitor.enabled (not $policy.metricsFrom) }}
{{- fail "monitoring.podMonitor.enabled needs networkPolicy.metricsFrom, because the NetworkPolicies would block Prometheus; list its namespace there" }}
{{- end }}
{{- if and (.Values.console).enabled ((.Values.console).ingress).enabled (not $policy.consoleFrom) }}
{{- fail "console.ingress.enabled needs networkPolicy.consoleFrom, because the NetworkPolicies would block the ingress controller; list its namespace there" }}
{{- end }}
{{- range $component := include "gitopskafka.components" . | fromJsonArray }}
{{- $self := dict "root" $ "component" $component }}
{{- /* A rule without peers admits everything, so a rule whose list of peers is empty is omitted. */}}
{{- $ingress := list }}
{{- with $policy.metricsFrom }}
{{- $port := get (dict "webhook" (int $.Values.webhook.healthPort) "console" 8081) $component | default 8080 }}
{{- $ingress = append $ingress (dict "from" . "ports" (list (dict "protocol" "TCP" "port" $port))) }}
{{- end }}
{{- if and (eq $component "reconciler") $policy.hooksFrom }}
{{- $ingress = append $ingress (dict "from" $policy.hooksFrom "ports" (list (dict "protocol" "TCP" "port" 8080))) }}
{{- end }}
{{- if and (eq $component "console") $policy.consoleFrom }}
{{- $ingress = append $ingress (dict "from" $policy.consoleFrom "ports" (list (dict "protocol" "TCP" "port" 8080))) }}
{{- end }}
{{- if eq $component "webhook" }}
{{- $rule := dict "ports" (list (dict "protocol" "TCP" "port" "https")) }}
{{- with $policy.apiServerFrom }}{{ $_ := set $rule "from" . }}{{ end }}
{{- $ingress = append $ingress $rule }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  policyTypes: [Ingress{{ if $policy.egress }}, Egress{{ end }}]
  {{- with $ingress }}
  ingress: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $policy.egress }}
  egress: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
