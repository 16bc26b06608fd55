{{/*
A hook that runs a command of the CLI for all managed namespaces, with the rules of its component. It takes "root",
"component", "hook", "retries", "command" and optionally "flags".
*/}}
{{- define "gitopskafka.hook" -}}
{{- $hook := dict "helm.sh/hook" .hook "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $self := pick . "root" "component" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  annotations: {{- toYaml $hook | nindent 4 }}
{{ include "gitopskafka.grant" (merge (dict "rules" (include (print "gitopskafka.rules." .component) .root) "annotations" $hook) $self) }}
{{- if and .root.Values.networkPolicy.enabled .root.Values.networkPolicy.egress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  annotations: {{- toYaml $hook | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress: {{- toYaml .root.Values.networkPolicy.egress | nindent 4 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  annotations: {{- merge (dict "helm.sh/hook-weight" "1" "helm.sh/hook-output-log-policy" "hook-failed") $hook | toYaml | nindent 4 }}
spec:
  backoffLimit: {{ .retries }}
  template:
    metadata:
      labels: {{- include "gitopskafka.labels" $self | nindent 8 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      restartPolicy: Never
      containers:
        - args:
            - /app/gitopskafka.dll
            - {{ .command }}
            {{- with include "gitopskafka.namespaces" .root | fromJsonArray }}
            - --namespace={{ join "," . }}
            {{- else }}
            - --all-namespaces
            {{- end }}
            {{- range .flags }}
            - {{ . }}
            {{- end }}
          {{- include "gitopskafka.container" $self | nindent 10 }}
          resources: {{- .root.Values.worker.resources | default dict | toYaml | nindent 12 }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
{{- end }}
