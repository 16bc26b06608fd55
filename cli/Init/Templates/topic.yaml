# yaml-language-server: $schema=../gitopskafka.schema.json
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata:
  name: orders
  namespace: "__NAMESPACE__"
spec:
  clusterRef: {name: main}
  # You can add partitions later, but Kafka cannot remove them.
  partitions: 6
  replicationFactor: 3
  deletionProtection: true
  config:
    min.insync.replicas: 2
    retention.ms: 604800000 # 7 days
