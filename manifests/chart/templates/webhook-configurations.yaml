{{- define "gitopskafka.webhookMetadata" -}}
name: gitopskafka{{ include "gitopskafka.suffix" . }}
labels: {{- include "gitopskafka.labels" (dict "root" . "component" "webhook") | nindent 2 }}
annotations:
  {{- /* Otherwise AKS rewrites namespaceSelector, and the next server-side apply of that field has a conflict. */}}
  admissions.enforcer/disabled: "true"
  {{- if .Values.webhook.certManager.enabled }}
  cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/gitopskafka-webhook
  {{- end }}
{{- end }}

{{- /* Unless you provide the certificate, caBundle is omitted, so that an upgrade does not overwrite it. */}}
{{- define "gitopskafka.webhookClient" -}}
admissionReviewVersions: [v1]
matchPolicy: Equivalent
timeoutSeconds: 5
clientConfig:
  service: {namespace: {{ quote .root.Release.Namespace }}, name: gitopskafka-webhook, path: {{ .path }}, port: 443}
  {{- with .root.Values.webhook.caCertificate }}
  caBundle: {{ b64enc . }}
  {{- end }}
{{- $selector := dict }}
{{- with .namespaceLabels }}{{ $_ := set $selector "matchLabels" . }}{{ end }}
{{- with include "gitopskafka.namespaces" .root | fromJsonArray }}
{{- $_ := set $selector "matchExpressions" (list (dict "key" "kubernetes.io/metadata.name" "operator" "In" "values" .)) }}
{{- end }}
{{- with $selector }}
namespaceSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- if include "gitopskafka.hasWebhook" . }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {{- include "gitopskafka.webhookMetadata" . | nindent 2 }}
webhooks:
  - name: validate.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/validate") | nindent 4 }}
    failurePolicy: {{ .Values.webhook.failurePolicy }}
    sideEffects: NoneOnDryRun
    rules: {{- include "gitopskafka.rules.validating" . | fromYamlArray | toYaml | nindent 6 }}
  {{- /* The webhook labels the namespaces that have retained volumes, so its outage blocks no other. */}}
  {{- $retained := dict "gitopskafka.io/retained-volumes" "true" }}
  - name: namespaces.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/validate" "namespaceLabels" $retained) | nindent 4 }}
    failurePolicy: Fail
    sideEffects: None
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [namespaces], operations: [DELETE], scope: Cluster}]
  {{- /* This entry also guards a namespace whose label is missing, for example because a policy has rejected it. */}}
  - name: all-namespaces.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/validate") | nindent 4 }}
    failurePolicy: Ignore
    sideEffects: None
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [namespaces], operations: [DELETE], scope: Cluster}]
  - name: volumes.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/validate") | nindent 4 }}
    objectSelector:
      matchExpressions: [{key: gitopskafka.io/cluster, operator: Exists}]
    failurePolicy: Ignore
    sideEffects: None
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims, secrets], operations: [DELETE], scope: Namespaced}]
  - name: crds.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/validate") | nindent 4 }}
    objectSelector:
      matchLabels: {app.kubernetes.io/name: gitopskafka}
    failurePolicy: Fail
    sideEffects: None
    rules: [{apiGroups: [apiextensions.k8s.io], apiVersions: [v1], resources: [customresourcedefinitions], operations: [DELETE], scope: Cluster}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {{- include "gitopskafka.webhookMetadata" . | nindent 2 }}
webhooks:
  - name: default.gitopskafka.io
    {{- include "gitopskafka.webhookClient" (dict "root" $ "path" "/default") | nindent 4 }}
    failurePolicy: Ignore
    reinvocationPolicy: IfNeeded
    sideEffects: None
    rules: {{- include "gitopskafka.rules.mutating" . | fromYamlArray | toYaml | nindent 6 }}
{{- end }}
