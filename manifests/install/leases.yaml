# The reconcilers elect a leader with one Lease. The leader watches a second one for the pushes that a standby receives.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-reconciler-leases
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-reconciler-leases
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-reconciler-leases}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-reconciler, namespace: gitopskafka}
---
# The workers read the reconcilers' Lease to recognize the events of a former leader, and have Leases of their own.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-worker-leases
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-worker-leases
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-worker-leases}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-worker, namespace: gitopskafka}
