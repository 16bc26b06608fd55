# The repository in the reconciler's configuration has no GitSource. The reconciler reports its status in this ConfigMap,
# and the commands `gitopskafka reconcile`, `suspend` and `resume` annotate it. The label makes the reconciler watch it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gitopskafka-repository
  namespace: gitopskafka
  labels: {gitopskafka.io/cluster: repository.gitopskafka}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gitopskafka-repository
  namespace: gitopskafka
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [gitopskafka-repository]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gitopskafka-repository
  namespace: gitopskafka
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: gitopskafka-repository}
subjects:
  - {kind: ServiceAccount, name: gitopskafka-reconciler, namespace: gitopskafka}
