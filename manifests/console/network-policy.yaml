# To admit your ingress controller, add a NetworkPolicy of your own. See docs/guides/production.md#networkpolicies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-console
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: console}
  policyTypes: [Ingress]
