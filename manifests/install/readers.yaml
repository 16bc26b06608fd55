# Lets users who can view a namespace read its GitOpsKafka resources. Kubernetes aggregates these permissions into the
# built-in view, edit and admin roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  # BEGIN generated: view-rules
  - apiGroups: [gitopskafka.io]
    resources: [gitsources, kafkaclusters, externalkafkaclusters, kafkatopics, kafkausers, kafkagroups, schemaregistries, externalschemaregistries, schemas, kafkaconnects, externalkafkaconnects, kafkaconnectors, restproxies, kafkabackups, kafkarestores, kafkamirrors]
    verbs: [get, list, watch]
  - apiGroups: [operations.gitopskafka.io]
    resources: [kafkaoperations]
    verbs: [get, list, watch]
  # END generated
