{{- if include "gitopskafka.hasWebhook" . }}
{{- $self := dict "root" $ "component" "webhook" }}
{{- $certificateSecret := include "gitopskafka.certificateSecret" . }}
{{- $hostNetwork := .Values.webhook.hostNetwork }}
{{- $port := int .Values.webhook.port }}
{{- $healthPort := int .Values.webhook.healthPort }}
{{- if eq $port $healthPort }}
{{- fail "webhook.port and webhook.healthPort must differ" }}
{{- end }}
{{- if and $hostNetwork (has 10250 (list $port $healthPort)) }}
{{- fail "the kubelet uses port 10250, so webhook.hostNetwork needs another webhook.port, such as 9443" }}
{{- end }}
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
  {{- /* A node has room for only one pod with these host ports, so an additional pod might never be scheduled. */}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: {{ if $hostNetwork }}1{{ else }}0{{ end }}, maxSurge: 1}}
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  template:
    metadata: {{- include "gitopskafka.podMetadata" $self | nindent 6 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      {{- if $hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      terminationGracePeriodSeconds: 45
      containers:
        - args: [/app/GitOpsKafka.Webhook.dll]
          {{- include "gitopskafka.process" (merge (dict "probePort" "health" "readinessPath" "/readyz") $self) | nindent 10 }}
          ports:
            - {name: https, containerPort: {{ $port }}, protocol: TCP}
            - {name: health, containerPort: {{ $healthPort }}, protocol: TCP}
          env:
            - {name: Webhook__Listen, value: "0.0.0.0:{{ $port }}"}
            {{- if ne $healthPort 8081 }}
            - {name: Webhook__HealthPort, value: "{{ $healthPort }}"}
            {{- end }}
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
