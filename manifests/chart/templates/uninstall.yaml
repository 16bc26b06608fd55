{{- /*
Only a worker removes the finalizer gitopskafka.io/teardown, so after an uninstall it would block the deletion of
resources and namespaces. This Job runs after the release is deleted, when no worker can add the finalizer again and no
webhook configuration rejects the patch. If the Job cannot start, everything else has still been uninstalled.
*/}}
{{- if .Values.removeFinalizersOnUninstall }}
{{- $hook := dict "helm.sh/hook" "post-delete" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $self := dict "root" $ "component" "uninstall" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  annotations: {{- toYaml $hook | nindent 4 }}
{{ include "gitopskafka.grant" (merge (dict "rules" (include "gitopskafka.rules.uninstall" .) "annotations" $hook) $self) }}
{{- if and .Values.networkPolicy.enabled .Values.networkPolicy.egress }}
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
  egress: {{- toYaml .Values.networkPolicy.egress | nindent 4 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  annotations: {{- merge (dict "helm.sh/hook-weight" "1") $hook | toYaml | nindent 4 }}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels: {{- include "gitopskafka.labels" $self | nindent 8 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      restartPolicy: Never
      containers:
        - args:
            - /app/gitopskafka.dll
            - remove-finalizers
            {{- with include "gitopskafka.namespaces" . | fromJsonArray }}
            - --namespace={{ join "," . }}
            {{- else }}
            - --all-namespaces
            {{- end }}
            - --keep-protected
          {{- include "gitopskafka.container" $self | nindent 10 }}
          resources: {{- .Values.worker.resources | default dict | toYaml | nindent 12 }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
{{- end }}
