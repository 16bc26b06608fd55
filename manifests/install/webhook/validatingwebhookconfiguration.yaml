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
        operations: [CREATE, UPDATE, DELETE]
        scope: Namespaced
      # END generated
    failurePolicy: Fail
    matchPolicy: Equivalent
    # The webhook writes its results to the audit log, except for dry runs.
    sideEffects: NoneOnDryRun
    timeoutSeconds: 5
  # Denies the deletion of a namespace that has retained volumes. The webhook labels these namespaces, so its outage
  # blocks no other.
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
    namespaceSelector:
      matchLabels: {gitopskafka.io/retained-volumes: "true"}
    failurePolicy: Fail
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 5
  # Also guards a namespace whose label is missing, for example because a policy has rejected it.
  - name: all-namespaces.gitopskafka.io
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
  # Denies the deletion of the PVC of a node, and of a Secret with the key of a CA.
  - name: volumes.gitopskafka.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: gitopskafka
        name: gitopskafka-webhook
        path: /validate
        port: 443
    objectSelector:
      matchExpressions: [{key: gitopskafka.io/cluster, operator: Exists}]
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [persistentvolumeclaims, secrets]
        operations: [DELETE]
        scope: Namespaced
    failurePolicy: Ignore
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 5
  # Denies the deletion of a CRD of GitOpsKafka while resources use it, because Kubernetes would delete them all.
  - name: crds.gitopskafka.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: gitopskafka
        name: gitopskafka-webhook
        path: /validate
        port: 443
    objectSelector:
      matchLabels: {app.kubernetes.io/name: gitopskafka}
    rules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        resources: [customresourcedefinitions]
        operations: [DELETE]
        scope: Cluster
    failurePolicy: Fail
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 5
