{{- if (.Values.console).enabled }}
{{- $console := .Values.console }}
{{- $oidc := $console.oidc }}
{{- range $name, $value := dict "url" $console.url "oidc.issuerUrl" $oidc.issuerUrl "oidc.clientId" $oidc.clientId }}
{{- if not $value }}
{{- fail (printf "console.%s is required, because the console needs an OIDC login; see 'gitopskafka docs guides/console.md#run-the-console-in-the-cluster'" $name) }}
{{- end }}
{{- end }}
{{- $tls := $console.certificateSecret }}
{{- if and (hasPrefix "https:" $console.url) (not $tls) (not $console.allowCleartext) }}
{{- fail "the console would receive session cookies and tokens without TLS; set console.certificateSecret, or accept that with console.allowCleartext: true" }}
{{- end }}
{{- $eventsSecret := $console.eventsSecretName | default "gitopskafka-console-bus" }}
{{- if eq $eventsSecret .Values.events.secretName }}
{{- fail "console.eventsSecretName must differ from events.secretName, whose credentials can request changes" }}
{{- end }}
{{- $self := dict "root" $ "component" "console" }}
{{ include "gitopskafka.serviceAccount" $self }}
{{ include "gitopskafka.componentRoles" $self }}
{{ include "gitopskafka.role" (merge (dict "name" "gitopskafka-console-audit" "namespace" .Release.Namespace "rules" (include "gitopskafka.rules.consoleAudit" .)) $self) }}
{{- range $namespace, $clusters := $console.tlsClusters }}
{{ include "gitopskafka.role" (merge (dict "name" (print "gitopskafka-console-certificates" (include "gitopskafka.suffix" $)) "namespace" $namespace "rules" (include "gitopskafka.rules.consoleCertificates" $clusters)) $self) }}
{{- end }}
{{- range $namespace, $names := $console.connectionSecrets }}
{{ include "gitopskafka.role" (merge (dict "name" (print "gitopskafka-console-connections" (include "gitopskafka.suffix" $)) "namespace" $namespace "rules" (include "gitopskafka.rules.consoleConnections" $names)) $self) }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  {{- with ($console.service).annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector: {{- include "gitopskafka.selector" $self | nindent 4 }}
  {{- if $tls }}
  ports: [{name: https, port: 443, targetPort: web, protocol: TCP, appProtocol: https}]
  {{- else }}
  ports: [{name: http, port: 80, targetPort: web, protocol: TCP}]
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "gitopskafka.metadata" $self | nindent 2 }}
spec:
  replicas: {{ int $console.replicas }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels: {{- include "gitopskafka.selector" $self | nindent 6 }}
  template:
    metadata: {{- include "gitopskafka.podMetadata" $self | nindent 6 }}
    spec:
      {{- include "gitopskafka.podSpec" $self | nindent 6 }}
      containers:
        - args: [/app/GitOpsKafka.Ui.dll]
          {{- /* GKE's Ingress derives its health check from a readiness probe on the serving port. */}}
          {{- include "gitopskafka.process" (merge (dict "probePort" "health" "readinessPort" "web" "readinessScheme" (ternary "" "HTTPS" (empty $tls)) "readinessPath" "/readyz") $self) | nindent 10 }}
          {{- /* The PodMonitor scrapes every port that is named http. */}}
          ports:
            - {name: web, containerPort: 8080, protocol: TCP}
            - {name: health, containerPort: 8081, protocol: TCP}
          env:
            - {name: Console__SessionKeyFile, value: /etc/gitopskafka/console/session-key}
            - {name: Console__ScratchDirectory, value: /var/lib/gitopskafka}
            {{- if $tls }}
            - {name: Console__CertificateFile, value: /etc/gitopskafka/certificate/tls.crt}
            - {name: Console__KeyFile, value: /etc/gitopskafka/certificate/tls.key}
            {{- else if $console.allowCleartext }}
            - {name: Console__AllowCleartext, value: "true"}
            {{- end }}
            {{- if .Values.namespaceScoped }}
            - {name: Console__LocalAccessReviews, value: "true"}
            {{- end }}
            {{- if not $oidc.publicClient }}
            - {name: Oidc__ClientSecretFile, value: /etc/gitopskafka/console/client-secret}
            {{- end }}
            {{- $keys := dict
              "IssuerUrl" $oidc.issuerUrl "ClientId" $oidc.clientId "Scopes" (join " " $oidc.scopes)
              "UsernameClaim" $oidc.usernameClaim "UsernamePrefix" $oidc.usernamePrefix
              "GroupsClaim" $oidc.groupsClaim "GroupsPrefix" $oidc.groupsPrefix "GroupsPattern" $oidc.groupsPattern
              "CaCertificate" $oidc.caCertificate "ClientAuthMethod" $oidc.clientAuthMethod }}
            {{- range $name, $value := $oidc.requiredClaims }}{{ $_ := set $keys (print "RequiredClaims__" $name) $value }}{{ end }}
            {{- range $name, $value := $keys }}
            {{- with $value }}
            - {name: Oidc__{{ $name }}, value: {{ quote . }}}
            {{- end }}
            {{- end }}
            - {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SettingsDirectory, value: /etc/gitopskafka/bus}
            {{- with $console.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            - {name: console, mountPath: /etc/gitopskafka/console, readOnly: true}
            {{- if $tls }}
            - {name: certificate, mountPath: /etc/gitopskafka/certificate, readOnly: true}
            {{- end }}
            {{- include "gitopskafka.volumeMounts" $self | nindent 12 }}
      volumes:
        - {name: data, emptyDir: {sizeLimit: {{ $console.scratchSize }}}}
        - {name: tmp, emptyDir: {}}
        - {name: console, secret: {secretName: {{ quote $console.secretName }}, defaultMode: 0440}}
        - {name: bus, secret: {secretName: {{ quote $eventsSecret }}, optional: true, defaultMode: 0440}}
        {{- with $tls }}
        - {name: certificate, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- with $console.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- if $console.ingress.enabled }}
{{- $host := (urlParse $console.url).hostname }}
{{- $annotations := deepCopy ($console.ingress.annotations | default dict) }}
{{- /* OpenShift's router ignores an Ingress whose TLS entry names the host but no Secret. */}}
{{- $termination := "route.openshift.io/termination" }}
{{- $isRoute := and (.Capabilities.APIVersions.Has "route.openshift.io/v1") (has ($console.ingress.className | default "") (list "" "openshift-default")) }}
{{- $usesRouterCertificate := and (not $console.ingress.tlsSecretName) (or $isRoute (hasKey $annotations $termination)) }}
{{- if $usesRouterCertificate }}{{ $annotations = merge $annotations (dict $termination (ternary "edge" "reencrypt" (empty $tls))) }}{{ end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "gitopskafka.metadata" $self | nindent 2 }}
  {{- with $annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $console.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- if not $usesRouterCertificate }}
  tls:
    - hosts: [{{ quote $host }}]
      {{- with $console.ingress.tlsSecretName }}
      secretName: {{ quote . }}
      {{- end }}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: gitopskafka-console, port: {name: {{ if $tls }}https{{ else }}http{{ end }} }}}}
{{- end }}
{{- end }}
