{{- range include "gitopskafka.components" . | fromJsonArray }}
{{- if and $.Values.podDisruptionBudget.enabled (gt (int (get $.Values .).replicas) 1) }}
{{- $self := dict "root" $ "component" . }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  maxUnavailable: {{ toJson $.Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
{{- end }}
{{- end }}
