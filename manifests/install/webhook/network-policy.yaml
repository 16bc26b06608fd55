# No selector matches the API servers of every cluster, so all peers can request a validation. Only the API servers can
# add a review to the audit log.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gitopskafka-webhook
  namespace: gitopskafka
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: webhook}
  policyTypes: [Ingress]
  ingress:
    - ports: [{protocol: TCP, port: https}]
