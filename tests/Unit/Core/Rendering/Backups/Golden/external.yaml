apiVersion: gitopskafka.io/v1alpha1
kind: ExternalKafkaCluster
metadata: {name: legacy, namespace: streaming}
spec:
  clusterId: MkU3OEVBNTcwNTJENDM2Qk
  connection:
    bootstrapServers: kafka.example.com:9098
    tls: {caSecretRef: {name: legacy-ca, key: ca.crt}}
    authentication: {type: aws-msk-iam, aws: {region: eu-west-1}, secretRef: {name: legacy-admin}}
  mode: Manage
  ownership: {topicPrefixes: [billing.], userPrefixes: []}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata: {name: legacy, namespace: streaming}
spec:
  clusterRef: {kind: ExternalKafkaCluster, name: legacy}
  storage: {volume: {claimName: backups, path: legacy}}
