# A cluster that another team runs. GitOpsKafka manages only the topics and users of the billing team on it.
apiVersion: gitopskafka.io/v1alpha1
kind: ExternalKafkaCluster
metadata:
  name: legacy
  namespace: streaming
spec:
  connection:
    bootstrapServers: kafka-1.example.com:9093,kafka-2.example.com:9093
    tls:
      caSecretRef: {name: legacy-ca, key: ca.crt}
    authentication:
      type: scram-sha-512
      secretRef: {name: legacy-admin}
  clusterId: 4L6g3nShT-eMCtK--X86sw
  mode: Manage
  deletionDelay: 24h
  ownership:
    topicPrefixes: [billing.]
    userPrefixes: [billing-]
