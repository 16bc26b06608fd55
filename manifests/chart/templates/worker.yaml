{{- $self := dict "root" $ "component" "worker" }}
{{ include "gitopskafka.serviceAccount" $self }}
{{ include "gitopskafka.componentRoles" $self }}
{{ include "gitopskafka.leaseRole" $self }}
---
apiVersion: v1
kind: Service
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  clusterIP: None
  selector: {{- include "gitopskafka.selector" $self | nindent 4 }}
  ports: [{name: http, port: 8080, targetPort: http, protocol: TCP}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  serviceName: gitopskafka-worker
  replicas: {{ int .Values.worker.replicas }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  template:
    metadata: {{- include "gitopskafka.podMetadata" $self | nindent 6 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      containers:
        - args: [/app/GitOpsKafka.Worker.dll, --urls, "http://*:8080"]
          {{- include "gitopskafka.process" (merge (dict "probePort" "http" "readinessPath" "/readyz") $self) | nindent 10 }}
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          env:
            {{- if or .Values.source.url (include "gitopskafka.labelsNamespace" .) }}
            - {name: Setup__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            {{- end }}
            {{- if include "gitopskafka.labelsNamespace" . }}
            - {name: Setup__LabelNamespace, value: "true"}
            {{- end }}
            {{- if .Values.source.url }}
            - {name: Setup__SourceConfigMap, value: gitopskafka-source-{{ .Values.source.name }}}
            {{- end }}
            - {name: LeaderElection__Identity, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- include "gitopskafka.env" $self | nindent 12 }}
          volumeMounts: {{- include "gitopskafka.volumeMounts" $self | nindent 12 }}
      volumes: {{- include "gitopskafka.volumes" $self | nindent 8 }}
  volumeClaimTemplates: {{- include "gitopskafka.volumeClaimTemplates" $self | nindent 4 }}
