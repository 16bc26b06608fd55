{{- /* `helm template` knows only the Kubernetes version, and not the kinds that the server has. */}}
{{- $hasV1 := or (.Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget") (semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version) }}
{{- range include "gitopskafka.components" . | fromJsonArray }}
{{- if and $.Values.podDisruptionBudget.enabled (gt (int (get $.Values .).replicas) 1) }}
{{- $self := dict "root" $ "component" . }}
---
apiVersion: {{ ternary "policy/v1" "policy/v1beta1" $hasV1 }}
kind: PodDisruptionBudget
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  maxUnavailable: {{ toJson $.Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
{{- end }}
{{- end }}
