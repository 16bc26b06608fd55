# A Connect cluster that another team runs. GitOpsKafka reports drift of the declared connectors and writes nothing.
apiVersion: gitopskafka.io/v1alpha1
kind: ExternalKafkaConnect
metadata:
  name: legacy
  namespace: streaming
spec:
  connection:
    url: https://connect.example.com:8443
    tls:
      caSecretRef: {name: legacy-ca, key: ca.crt}
    authentication:
      type: basic
      secretRef: {name: legacy-connect}
  mode: Observe
  deletionDelay: 24h
