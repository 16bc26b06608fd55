{{- /* Kubernetes aggregates this role into the built-in view, edit and admin roles. */}}
{{- if not .Values.namespaceScoped }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-view{{ include "gitopskafka.suffix" . }}
  labels: {{- include "gitopskafka.labels" (dict "root" $ "extra" (dict "rbac.authorization.k8s.io/aggregate-to-view" "true")) | nindent 4 }}
rules: {{- include "gitopskafka.rules.view" . | fromYamlArray | toYaml | nindent 2 }}
{{- end }}
