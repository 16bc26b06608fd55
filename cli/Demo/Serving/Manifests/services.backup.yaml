apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata: {name: orders, namespace: streaming}
spec:
  clusterRef: {name: orders}
  storage:
    s3: {bucket: kafka-backups, prefix: streaming/orders, region: eu-central-1}
  image: gitopskafka:demo
  template: {serviceAccountName: kafka-backups}
  interval: 1m
  retention: 30d
  drill: {interval: 7d}
