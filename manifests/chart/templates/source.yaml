{{- /*
The worker creates the GitSource from this ConfigMap. Helm cannot create it in the first installation, when its CRD does
not exist yet and the webhook is not running. The ConfigMap owns the GitSource, and its name changes with source.name,
so Kubernetes deletes a GitSource that the values no longer describe.
*/}}
{{- $source := .Values.source }}
{{- if $source.url }}
{{- $spec := deepCopy $source.extraSpec }}
{{- range $field := list "url" "branch" "tag" "semver" "commit" "path" "defaultNamespace" "interval" }}
{{- with get $source $field }}{{ $_ := set $spec $field . }}{{ end }}
{{- end }}
{{- with $source.credentialsSecret }}{{ $_ := set $spec "credentials" (dict "name" .) }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "gitopskafka.metadata" (dict "root" $ "name" (print "gitopskafka-source-" $source.name)) | nindent 2 }}
data:
  name: {{ quote $source.name }}
  spec: |
    {{- toPrettyJson $spec | nindent 4 }}
{{- end }}
