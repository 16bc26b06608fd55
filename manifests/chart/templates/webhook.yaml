{{- if include "gitopskafka.hasWebhook" . }}
{{- $self := dict "root" $ "component" "webhook" }}
{{- $certificateSecret := include "gitopskafka.certificateSecret" . }}
{{ include "gitopskafka.serviceAccount" $self }}
{{- /* The Role gitopskafka-webhook in the release namespace grants access to the CA. */}}
{{ include "gitopskafka.componentRoles" (merge (dict "namespacedName" "gitopskafka-webhook-watch") $self) }}
---
apiVersion: v1
kind: Service
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  selector: {{- include "gitopskafka.selector" $self | nindent 4 }}
  ports: [{name: https, port: 443, targetPort: https, protocol: TCP}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  replicas: {{ int .Values.webhook.replicas }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  template:
    metadata: {{- include "gitopskafka.podMetadata" $self | nindent 6 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      terminationGracePeriodSeconds: 45
      containers:
        - args: [/app/GitOpsKafka.Webhook.dll]
          {{- include "gitopskafka.process" (merge (dict "probePort" "health" "readinessPath" "/readyz") $self) | nindent 10 }}
          ports:
            - {name: https, containerPort: {{ int .Values.webhook.port }}, protocol: TCP}
            - {name: health, containerPort: 8081, protocol: TCP}
          env:
            - {name: Webhook__Listen, value: "0.0.0.0:{{ int .Values.webhook.port }}"}
            - {name: Webhook__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: Bus__MaxSpoolBytes, value: "16777216"}
            {{- with include "gitopskafka.suffix" . }}
            - {name: Webhook__ConfigurationName, value: gitopskafka{{ . }}}
            {{- end }}
            {{- if $certificateSecret }}
            - {name: Webhook__CertificateFile, value: /etc/gitopskafka/certificate/tls.crt}
            - {name: Webhook__KeyFile, value: /etc/gitopskafka/certificate/tls.key}
            {{- end }}
            {{- include "gitopskafka.env" $self | nindent 12 }}
          volumeMounts:
            {{- if $certificateSecret }}
            - {name: certificate, mountPath: /etc/gitopskafka/certificate, readOnly: true}
            {{- end }}
            {{- include "gitopskafka.volumeMounts" $self | nindent 12 }}
      volumes:
        - {name: data, emptyDir: {}}
        {{- with $certificateSecret }}
        - {name: certificate, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- include "gitopskafka.volumes" $self | nindent 8 }}
{{- end }}
