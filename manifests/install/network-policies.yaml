# The pods accept only admission requests. To admit Prometheus or push webhooks, add a NetworkPolicy of your own. See
# docs/guides/production.md#networkpolicies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-reconciler
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: reconciler}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-worker
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
  policyTypes: [Ingress]
