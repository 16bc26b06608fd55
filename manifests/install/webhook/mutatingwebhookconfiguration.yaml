# Drops the worker's annotations from exported resources, and records who approves or cancels an operation.
# To disable all of that, delete this object. See docs/guides/kubectl.md.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: gitopskafka
  labels:
    app.kubernetes.io/name: gitopskafka
    app.kubernetes.io/component: webhook
  annotations:
    # Otherwise AKS rewrites namespaceSelector, and the next server-side apply of that field has a conflict.
    admissions.enforcer/disabled: "true"
webhooks:
  - name: default.gitopskafka.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: gitopskafka
        name: gitopskafka-webhook
        path: /default
        port: 443
    rules:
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
    # If the webhook is unavailable, the resource is stored unchanged.
    failurePolicy: Ignore
    matchPolicy: Equivalent
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 5
