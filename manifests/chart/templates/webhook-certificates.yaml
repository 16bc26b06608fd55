{{- if include "gitopskafka.hasWebhook" . }}
{{- $webhook := .Values.webhook }}
{{- $self := dict "root" $ "component" "webhook" }}
{{- if and $webhook.certManager.enabled $webhook.certificateSecret }}
{{- fail "webhook.certManager.enabled and webhook.certificateSecret are mutually exclusive: remove one of them" }}
{{- end }}
{{- if ne (empty $webhook.certificateSecret) (empty $webhook.caCertificate) }}
{{- fail "webhook.certificateSecret and webhook.caCertificate must be set together" }}
{{- end }}

{{- if not (include "gitopskafka.certificateSecret" .) }}
{{- /* The webhook fills this Secret. It has no data here, so that an upgrade keeps the CA. */}}
apiVersion: v1
kind: Secret
metadata: {{- include "gitopskafka.metadata" (merge (dict "name" "gitopskafka-webhook-ca") $self) | nindent 2 }}
type: Opaque
{{ include "gitopskafka.role" (merge (dict "namespace" .Release.Namespace "rules" (include "gitopskafka.rules.webhookCa" .)) $self) }}
{{- end }}

{{- if $webhook.certManager.enabled }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  secretName: {{ include "gitopskafka.certificateSecret" . }}
  dnsNames: ["gitopskafka-webhook.{{ .Release.Namespace }}.svc"]
  issuerRef: {{- $webhook.certManager.issuerRef | default (dict "kind" "Issuer" "name" "gitopskafka-webhook") | toYaml | nindent 4 }}
{{- if not $webhook.certManager.issuerRef }}
{{- /* A self-signed serving certificate would change the caBundle at each renewal, before the pods have loaded it. */}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "gitopskafka.metadata" (merge (dict "name" "gitopskafka-self-signed") $self) | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "gitopskafka.metadata" (merge (dict "name" "gitopskafka-webhook-issuer") $self) | nindent 2 }}
spec:
  isCA: true
  commonName: gitopskafka webhook CA
  secretName: gitopskafka-webhook-issuer
  duration: 43800h0m0s
  privateKey: {rotationPolicy: Never}
  issuerRef: {kind: Issuer, name: gitopskafka-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  ca: {secretName: gitopskafka-webhook-issuer}
{{- end }}
{{- end }}
{{- end }}
