apiVersion: v1
kind: ConfigMap
metadata: {{- include "gitopskafka.metadata" (dict "root" $ "name" "gitopskafka-settings") | nindent 2 }}
data: {{- include "gitopskafka.settings" . | nindent 2 }}
