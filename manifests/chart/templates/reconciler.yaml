{{- $self := dict "root" $ "component" "reconciler" }}
{{ include "gitopskafka.serviceAccount" $self }}
{{ include "gitopskafka.componentRoles" $self }}
{{ include "gitopskafka.leaseRole" $self }}
{{ include "gitopskafka.grant" (merge (dict "name" "gitopskafka-operator-certificates" "rules" (include "gitopskafka.rules.reconcilerSecrets" .)) $self) }}
---
apiVersion: v1
kind: Service
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  selector: {{- include "gitopskafka.selector" $self | nindent 4 }}
  ports: [{name: http, port: 80, targetPort: http, protocol: TCP}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  serviceName: gitopskafka-reconciler
  replicas: {{ int .Values.reconciler.replicas }}
  {{- /* With OrderedReady, Kubernetes never replaces a pod that fails on its configuration. */}}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  template:
    metadata: {{- include "gitopskafka.podMetadata" $self | nindent 6 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      containers:
        - args: [/app/GitOpsKafka.Reconciler.dll, --urls, "http://*:8080"]
          {{- include "gitopskafka.process" (merge (dict "probePort" "http" "readinessPath" "/readyz?exclude=source") $self) | nindent 10 }}
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          env:
            - {name: Git__CacheDirectory, value: /var/lib/gitopskafka/git}
            - {name: Git__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            {{- $proxy := .Values.proxy }}
            {{- range $name, $value := dict "HTTPS_PROXY" $proxy.https "HTTP_PROXY" $proxy.http "NO_PROXY" (join "," $proxy.noProxy) }}
            {{- if $value }}
            - {name: {{ $name }}, value: {{ quote $value }}}
            {{- end }}
            {{- end }}
            - {name: LeaderElection__Identity, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- include "gitopskafka.env" $self | nindent 12 }}
          volumeMounts:
            - {name: git, mountPath: /etc/gitopskafka/git, readOnly: true}
            - {name: hooks, mountPath: /etc/gitopskafka/hooks, readOnly: true}
            {{- include "gitopskafka.volumeMounts" $self | nindent 12 }}
      volumes:
        - {name: git, secret: {secretName: gitopskafka-git, optional: true, defaultMode: 0440}}
        - {name: hooks, secret: {secretName: {{ quote .Values.reconciler.hookSecretName }}, optional: true, defaultMode: 0440}}
        {{- include "gitopskafka.volumes" $self | nindent 8 }}
  volumeClaimTemplates: {{- include "gitopskafka.volumeClaimTemplates" $self | nindent 4 }}
