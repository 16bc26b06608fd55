{{- /*
Only a worker removes the finalizer gitopskafka.io/teardown, so after an uninstall it would block the deletion of
resources and namespaces. This Job runs after the release is deleted, when no worker can add the finalizer again and no
webhook configuration rejects the patch. If the Job cannot start, everything else has still been uninstalled.
*/}}
{{- if .Values.removeFinalizersOnUninstall }}
{{ include "gitopskafka.hook" (dict "root" $ "component" "uninstall" "hook" "post-delete" "retries" 3 "command" "remove-finalizers" "flags" (list "--keep-protected")) }}
{{- end }}
