# Makes the API server call the webhook before it creates, updates or deletes a GitOpsKafka resource.
# The webhook sets and renews clientConfig.caBundle. To use your own certificate, see
# docs/guides/production.md#use-your-own-certificate-or-cert-manager.
# The webhook also adds a copy of this entry, audit.gitopskafka.io, through which the reviews reach the audit log.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: gitopskafka
  labels:
    app.kubernetes.io/name: gitopskafka
    app.kubernetes.io/component: webhook
  annotations:
    # Otherwise AKS rewrites namespaceSelector, and the next server-side apply of that field has a conflict.
    admissions.enforcer/disabled: "true"
webhooks:
  - name: validate.gitopskafka.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: gitopskafka
        name: gitopskafka-webhook
        path: /validate
        port: 443
    rules:
      # The status subresources are excluded, so that a webhook outage does not block status updates.
      # The scale subresources are included, because kubectl scale and autoscalers write to them.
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
        operations: [CREATE, UPDATE]
        scope: Namespaced
      # END generated
    failurePolicy: Fail
    matchPolicy: Equivalent
    # The webhook writes its results to the audit log, except for dry runs.
    sideEffects: NoneOnDryRun
    timeoutSeconds: 5
  # Denies the deletion of a namespace that has retained Kafka volumes. It is called for every namespace, so an outage of
  # the webhook is ignored. The PersistentVolumes then remain, because they have the reclaim policy Retain.
  - name: namespaces.gitopskafka.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: gitopskafka
        name: gitopskafka-webhook
        path: /validate
        port: 443
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces]
        operations: [DELETE]
        scope: Cluster
    failurePolicy: Ignore
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 5
