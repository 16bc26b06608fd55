# The console changes nothing, and cannot impersonate users.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gitopskafka-console
  namespace: gitopskafka
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gitopskafka-console
rules:
  # The pages show the resources, and the pods and SLA history of clusters.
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
  # The Kafka clients read from a cluster resource how to connect to it.
  - apiGroups: [gitopskafka.io]
    resources: [kafkaclusters, externalkafkaclusters]
    verbs: [get]
  # The API server decides which namespaces each user can see.
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gitopskafka-console
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-console}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-console, namespace: gitopskafka}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-console-audit
  namespace: gitopskafka
rules:
  # The console verifies the audit log against the signed checkpoint.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [gitopskafka-audit-checkpoint]
    verbs: [get]
  # These credentials can only read the topic of the event cluster.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [gitopskafka-events-reader]
    verbs: [get]
  # The console warns if the reconciler or the worker has stopped.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [gitopskafka-reconciler, gitopskafka-run, gitopskafka-worker, gitopskafka-worker-spool]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-console-audit
  namespace: gitopskafka
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-console-audit}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-console, namespace: gitopskafka}
