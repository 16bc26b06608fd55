apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata: {name: orders, namespace: streaming}
spec:
  clusterRef: {name: orders}
  storage:
    s3: {bucket: kafka-backups, prefix: streaming/orders, region: eu-central-1}
  image: gitopskafka:523cb95e
  template: {serviceAccountName: kafka-backups}
  interval: 1h
  retention: 30d
  drill: {interval: 7d}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: audit, namespace: streaming}
spec:
  version: 4.3.1
  brokers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaRestore
metadata: {name: audit, namespace: streaming}
spec:
  clusterRef: {name: audit}
  backupRef: {name: orders}
  topics: {include: [orders.v1]}
  rename: [{from: "orders.*", to: "audit.orders.*"}]
  image: gitopskafka:523cb95e
  template: {serviceAccountName: kafka-backups}
