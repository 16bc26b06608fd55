{{/*
The RBAC and admission rules. manifests/install has the same rules with the reason for each, and a test compares them.
The marked sections are generated from the registry of kinds (see CONTRIBUTING.md).
*/}}

{{- define "gitopskafka.rules.view" }}
# BEGIN generated: view-rules
- apiGroups: [gitopskafka.io]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  verbs: [get, list, watch]
- apiGroups: [operations.gitopskafka.io]
  resources: [kafkaoperations]
  verbs: [get, list, watch]
# END generated
{{- end }}

{{- define "gitopskafka.rules.reconciler" }}
# BEGIN generated: reconciler-rules
- apiGroups: [gitopskafka.io]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  verbs: [list, watch]
- apiGroups: [gitopskafka.io]
  resources: [gitsources/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [configmaps, persistentvolumeclaims, pods, serviceaccounts, services]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [tlsroutes]
  verbs: [list, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [list, watch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list, watch]
- apiGroups: [route.openshift.io]
  resources: [routes]
  verbs: [list, watch]
- apiGroups: [operations.gitopskafka.io]
  resources: [kafkaoperations]
  verbs: [list, watch]
# END generated
- {apiGroups: [gitopskafka.io], resources: [gitsources], verbs: [get]}
- {apiGroups: [""], resources: [events], verbs: [create]}
- {apiGroups: [gitopskafka.io], resources: [kafkaclusters, externalkafkaclusters, schemaregistries, externalschemaregistries, externalkafkaconnects], verbs: [get]}
{{- end }}

{{- define "gitopskafka.clusterRules.reconciler" }}{{ end }}

{{- define "gitopskafka.leaseRules.reconciler" }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, patch]
{{- end }}

{{- define "gitopskafka.leaseRules.worker" }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, patch]
{{- end }}

{{- define "gitopskafka.rules.reconcilerSecrets" }}
- {apiGroups: [""], resources: [secrets], verbs: [get]}
{{- end }}

{{- define "gitopskafka.rules.worker" }}
# BEGIN generated: worker-rules
- apiGroups: [gitopskafka.io]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [gitopskafka.io]
  resources: [gitsources/status, kafkaclusters/status, externalkafkaclusters/status, kafkatopics/status, kafkausers/status, kafkagroups/status, schemaregistries/status, externalschemaregistries/status, schemas/status, kafkaconnects/status, externalkafkaconnects/status, kafkaconnectors/status, restproxies/status, kafkabackups/status, kafkarestores/status, kafkamirrors/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [configmaps, serviceaccounts, services]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [gateway.networking.k8s.io]
  resources: [tlsroutes]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [route.openshift.io]
  resources: [routes]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [route.openshift.io]
  resources: [routes/custom-host]
  verbs: [create, update]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [list, watch]
- apiGroups: [operations.gitopskafka.io]
  resources: [kafkaoperations]
  verbs: [get, list, watch, create, patch, delete]
# END generated
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [create, patch, delete]}
- {apiGroups: [""], resources: [secrets], verbs: [get, create, patch, delete]}
- {apiGroups: [""], resources: [pods], verbs: [create, patch, delete]}
- {apiGroups: [""], resources: [pods/resize], verbs: [patch]}
- {apiGroups: [""], resources: [events], verbs: [list, create]}
{{- end }}

{{- define "gitopskafka.clusterRules.worker" }}
- {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get]}
- {apiGroups: [""], resources: [nodes], verbs: [get, list]}
- {apiGroups: [""], resources: [persistentvolumes], verbs: [get{{ if not .Values.watchNamespaces }}, patch{{ end }}]}
{{- if include "gitopskafka.labelsNamespace" . }}
- {apiGroups: [""], resources: [namespaces], resourceNames: [{{ quote .Release.Namespace }}], verbs: [patch]}
{{- end }}
{{- end }}

{{- define "gitopskafka.rules.webhook" }}
# BEGIN generated: webhook-rules
- apiGroups: [gitopskafka.io]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  verbs: [list, watch]
# END generated
- {apiGroups: [apps], resources: [statefulsets], verbs: [list, watch]}
- {apiGroups: [""], resources: [pods], verbs: [list, watch]}
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list, watch]}
- {apiGroups: [authorization.k8s.io], resources: [localsubjectaccessreviews], verbs: [create]}
{{- end }}

{{- define "gitopskafka.clusterRules.webhook" }}
{{- /* A webhook that is limited to some namespaces does not watch StorageClasses. */}}
{{- if not .Values.watchNamespaces }}
- {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [list, watch]}
- {apiGroups: [""], resources: [namespaces], verbs: [get, list, patch]}
{{- else }}
- {apiGroups: [""], resources: [namespaces], resourceNames: {{ include "gitopskafka.namespaces" . }}, verbs: [get, patch]}
{{- end }}
{{- if not (include "gitopskafka.certificateSecret" .) }}
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
  resourceNames: [gitopskafka{{ include "gitopskafka.suffix" . }}]
  verbs: [get, patch]
{{- else }}
{{- /* The webhook adds its entry for the audit log. */}}
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [gitopskafka{{ include "gitopskafka.suffix" . }}]
  verbs: [get, patch]
{{- end }}
{{- end }}

{{- define "gitopskafka.rules.webhookCa" }}
- {apiGroups: [""], resources: [secrets], resourceNames: [gitopskafka-webhook-ca], verbs: [get, patch]}
{{- end }}

{{- define "gitopskafka.rules.console" }}
# BEGIN generated: console-rules
- apiGroups: [gitopskafka.io]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [configmaps, pods]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [list, watch]
- apiGroups: [operations.gitopskafka.io]
  resources: [kafkaoperations]
  verbs: [list, watch]
# END generated
- {apiGroups: [gitopskafka.io], resources: [kafkaclusters, externalkafkaclusters], verbs: [get]}
{{- if .Values.namespaceScoped }}
- {apiGroups: [authorization.k8s.io], resources: [localsubjectaccessreviews], verbs: [create]}
{{- end }}
{{- end }}

{{- define "gitopskafka.clusterRules.console" }}
- {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
{{- end }}

{{- define "gitopskafka.rules.consoleAudit" }}
- {apiGroups: [""], resources: [configmaps], resourceNames: [gitopskafka-audit-checkpoint], verbs: [get]}
{{- if not .Values.events.bootstrapServers }}
- {apiGroups: [""], resources: [secrets], resourceNames: [gitopskafka-events-reader], verbs: [get]}
{{- end }}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [gitopskafka-reconciler, gitopskafka-run, gitopskafka-worker, gitopskafka-worker-spool], verbs: [get]}
{{- end }}

{{/* It takes the names of KafkaClusters. The list must not be empty, because the rule would then match every Secret. */}}
{{- define "gitopskafka.rules.consoleCertificates" }}
{{- $names := list }}
{{- range . }}{{ $names = append $names (print . "-operator-certs") }}{{ end }}
{{- if not $names }}{{ fail "each namespace in console.tlsClusters must list at least one cluster" }}{{ end }}
- {apiGroups: [""], resources: [secrets], resourceNames: {{ toJson $names }}, verbs: [get]}
{{- end }}

{{/* It takes the names of Secrets. The list must not be empty either. */}}
{{- define "gitopskafka.rules.consoleConnections" }}
{{- if not . }}{{ fail "each namespace in console.connectionSecrets must list at least one Secret" }}{{ end }}
- {apiGroups: [""], resources: [secrets], resourceNames: {{ toJson . }}, verbs: [get]}
{{- end }}

{{- define "gitopskafka.rules.eventRequests" }}
- {apiGroups: [""], resources: [configmaps], resourceNames: [gitopskafka-event-requests], verbs: [get, patch]}
{{- end }}

{{- define "gitopskafka.rules.eventCredentials" }}
- {apiGroups: [""], resources: [secrets], resourceNames: [gitopskafka-events], verbs: [get]}
{{- end }}

{{- define "gitopskafka.rules.uninstall" }}
{{- range include "gitopskafka.rules.view" . | fromYamlArray }}
- {{ set . "verbs" (list "list" "patch") | toJson }}
{{- end }}
{{- end }}

{{- define "gitopskafka.rules.upgrade-check" }}
{{- range include "gitopskafka.rules.view" . | fromYamlArray }}
- {{ set . "verbs" (list "list") | toJson }}
{{- end }}
- {apiGroups: [""], resources: [secrets], verbs: [list]}
{{- end }}

{{- define "gitopskafka.rules.validating" }}
# BEGIN generated: validating-rules
- apiGroups: [gitopskafka.io]
  apiVersions: [v1alpha1]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  operations: [CREATE, UPDATE, DELETE]
  scope: Namespaced
- apiGroups: [gitopskafka.io]
  apiVersions: [v1alpha1]
  resources: [kafkaclusters/scale, schemaregistries/scale, kafkaconnects/scale, restproxies/scale]
  operations: [UPDATE]
  scope: Namespaced
- apiGroups: [operations.gitopskafka.io]
  apiVersions: [v1alpha1]
  resources: [kafkaoperations]
  operations: [CREATE, UPDATE, DELETE]
  scope: Namespaced
# END generated
{{- end }}

{{- define "gitopskafka.rules.mutating" }}
# BEGIN generated: mutating-rules
- apiGroups: [gitopskafka.io]
  apiVersions: [v1alpha1]
  resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
  operations: [CREATE, UPDATE]
  scope: Namespaced
- apiGroups: [operations.gitopskafka.io]
  apiVersions: [v1alpha1]
  resources: [kafkaoperations]
  operations: [UPDATE]
  scope: Namespaced
# END generated
{{- end }}
