apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.2.1
  authorization: {type: none}
  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
  internalTls: true
  controllers: {replicas: 3, storage: {ephemeral: true}}
  brokers: {replicas: 3, storage: {ephemeral: true}}
---
apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: streaming}
spec: {clusterRef: {name: orders}, topic: shop-schemas}
---
apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: other, namespace: streaming}
spec: {clusterRef: {name: other}}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaBackup
metadata: {name: orders, namespace: streaming}
spec:
  clusterRef: {name: orders}
  topics: {include: ["orders.*"], exclude: ["*.tmp"]}
  storage:
    s3:
      bucket: kafka-backups
      prefix: /streaming/orders/
      endpoint: https://s3.example.com
      ca: {secretKeyRef: {name: s3-ca, key: ca.crt}}
      credentials:
        accessKeyId: {secretKeyRef: {name: bucket, key: id}}
        secretAccessKey: {secretKeyRef: {name: bucket, key: secret}}
  encryption: {key: {secretKeyRef: {name: backup-key, key: key}}}
  interval: 30s
  retention: 30d
  maxBytesPerSecond: 50Mi
  shards: 2
  drill: {interval: 1d12h, topics: {include: [orders.v1]}}
  template: {serviceAccountName: kafka-backup}
