# Node drains evict the replicas of each component one at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
