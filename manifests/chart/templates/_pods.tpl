{{/* The parts that the pods share. Each template takes (dict "root" $ "component" NAME). */}}

{{- define "gitopskafka.serviceAccount" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "gitopskafka.metadata" . | nindent 2 }}
  {{- with (get .root.Values .component).serviceAccountAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/* The checksum restarts the pods when the configuration changes. */}}
{{- define "gitopskafka.podMetadata" -}}
{{- $values := get .root.Values .component -}}
{{- $labels := include "gitopskafka.selector" . | fromYaml -}}
{{- $annotations := dict "checksum/settings" (include "gitopskafka.settings" .root | sha256sum) -}}
labels: {{- merge $labels ($values.podLabels | default dict) .root.Values.commonLabels | toYaml | nindent 2 }}
annotations: {{- merge $annotations ($values.podAnnotations | default dict) | toYaml | nindent 2 }}
{{- end }}

{{/* The fields of a pod spec other than its containers and volumes. */}}
{{- define "gitopskafka.podSpec" -}}
{{- $all := .root.Values -}}
{{- $values := get $all .component | default dict -}}
{{- $context := $all.podSecurityContext | default dict -}}
{{- if include "gitopskafka.arbitraryUserId" .root -}}
{{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" -}}
{{- end -}}
serviceAccountName: gitopskafka-{{ .component }}
enableServiceLinks: false
securityContext: {{- toYaml $context | nindent 2 }}
{{- with $all.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $all.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with $values.nodeSelector | default $all.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.tolerations | default $all.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.topologySpreadConstraints }}
topologySpreadConstraints: {{- toYaml . | nindent 2 }}
{{- end }}
{{- if $values.affinity }}
affinity: {{- toYaml $values.affinity | nindent 2 }}
{{- else if gt (int $values.replicas) 1 }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "gitopskafka.selector" . | nindent 14 }}
{{- end }}
{{- end }}

{{/* The name, image and security context of the container. */}}
{{- define "gitopskafka.container" -}}
name: {{ .component }}
image: {{ include "gitopskafka.image" .root | quote }}
{{- with .root.Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
securityContext: {{- .root.Values.containerSecurityContext | default dict | toYaml | nindent 2 }}
{{- end }}

{{/* The container fields of a long-running process. It also takes "probePort", "readinessPath" and optionally "readinessPort" and "readinessScheme". */}}
{{- define "gitopskafka.process" -}}
{{ include "gitopskafka.container" . }}
envFrom:
  - configMapRef: {name: gitopskafka-settings}
startupProbe: {httpGet: {path: /healthz, port: {{ .probePort }}}, periodSeconds: 1, failureThreshold: 120}
readinessProbe: {httpGet: {path: {{ quote .readinessPath }}, port: {{ .readinessPort | default .probePort }}{{ with .readinessScheme }}, scheme: {{ . }}{{ end }}}, periodSeconds: 5}
livenessProbe: {httpGet: {path: /healthz, port: {{ .probePort }}}, timeoutSeconds: 5}
resources: {{- (get .root.Values .component).resources | default dict | toYaml | nindent 2 }}
{{- end }}

{{/* The list items that every process has. They follow the items of the component. */}}
{{- define "gitopskafka.env" -}}
- {name: Bus__SpoolDirectory, value: /var/lib/gitopskafka/spool}
- {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
- {name: SettingsDirectory, value: /etc/gitopskafka/bus}
{{- $tracing := .root.Values.tracing }}
{{- if and $tracing.endpoint (has .component (list "reconciler" "worker")) }}
- {name: OTEL_EXPORTER_OTLP_ENDPOINT, value: {{ quote $tracing.endpoint }}}
- {name: OTEL_EXPORTER_OTLP_PROTOCOL, value: {{ quote $tracing.protocol }}}
- {name: OTEL_TRACES_SAMPLER, value: parentbased_traceidratio}
- {name: OTEL_TRACES_SAMPLER_ARG, value: {{ toJson $tracing.samplingRatio | quote }}}
{{- with $tracing.headersSecretName }}
- {name: OTEL_EXPORTER_OTLP_HEADERS, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: headers, optional: true}}}
{{- end }}
{{- end }}
{{- with (get .root.Values .component).extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "gitopskafka.volumeMounts" -}}
- {name: data, mountPath: /var/lib/gitopskafka}
- {name: tmp, mountPath: /tmp}
- {name: bus, mountPath: /etc/gitopskafka/bus, readOnly: true}
{{- with (get .root.Values .component).extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "gitopskafka.volumes" -}}
- {name: tmp, emptyDir: {}}
- {name: bus, secret: {secretName: {{ quote .root.Values.events.secretName }}, optional: true, defaultMode: 0440}}
{{- with (get .root.Values .component).extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/*
The default size of a spool. GKE's Hyperdisk needs 4Gi, but a StatefulSet rejects a change of its size, so an existing
one keeps its own. Without a connection, as with Argo CD, lookup returns an empty map instead of a list. The StatefulSet
may then exist with the 2Gi of earlier releases.
*/}}
{{- define "gitopskafka.defaultSpoolSize" -}}
{{- $list := lookup "apps/v1" "StatefulSet" .root.Release.Namespace "" -}}
{{- $size := ternary "2Gi" "4Gi" (empty $list) -}}
{{- $name := print "gitopskafka-" .component -}}
{{- range get $list "items" | default list }}
{{- if eq .metadata.name $name }}{{ $size = (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}{{ end }}
{{- end -}}
{{- $size -}}
{{- end }}

{{/* The PVC of the spool. It has no labels, because they would change with the version and the template is immutable. */}}
{{- define "gitopskafka.volumeClaimTemplates" -}}
{{- $storage := (get .root.Values .component).storage -}}
{{- $size := $storage.size -}}
{{- if not $size }}{{ $size = include "gitopskafka.defaultSpoolSize" . }}{{ end -}}
- metadata: {name: data}
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: {{ $size }}}}
    {{- with $storage.className }}
    storageClassName: {{ quote . }}
    {{- end }}
{{- end }}
