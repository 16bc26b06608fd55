# The permissions that only the managed event cluster needs. They are unused if Bus__BootstrapServers is set.
# The reconciler passes the changes of that cluster to a worker through this ConfigMap, which the worker creates.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-event-requests
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [gitopskafka-event-requests]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-event-requests
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-event-requests}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-reconciler, namespace: gitopskafka}
---
# The webhook publishes its events with the client certificate in this Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-event-credentials
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [gitopskafka-events]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-event-credentials
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-event-credentials}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-webhook, namespace: gitopskafka}
