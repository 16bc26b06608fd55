# Copies the topics of the cluster to a bucket every minute, keeps 30 days of history and tests a restore every week.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata:
  name: orders
  namespace: streaming
spec:
  clusterRef: {name: orders}
  topics:
    exclude: ["*.tmp"]
  storage:
    s3:
      bucket: kafka-backups
      prefix: streaming/orders
      region: eu-central-1
      credentials:
        accessKeyId: {secretKeyRef: {name: backup-bucket, key: access-key-id}}
        secretAccessKey: {secretKeyRef: {name: backup-bucket, key: secret-access-key}}
  encryption:
    key: {secretKeyRef: {name: backup-key, key: key}}
  interval: 1m
  retention: 30d
  drill:
    interval: 7d
    topics:
      include: [orders.v1]
