{{- /*
Helm runs this Job before it changes any object of the release, and stops if an earlier release has an operation that
this one cannot continue. An upgrade with --reuse-values may lack the value, which must not skip the check.
*/}}
{{- if ne (toString .Values.checkBeforeUpgrade) "false" }}
{{ include "gitopskafka.hook" (dict "root" $ "component" "upgrade-check" "hook" "pre-upgrade" "retries" 0 "command" "check-upgrade") }}
{{- end }}
