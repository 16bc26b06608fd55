apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: invoices.v0, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 3
  replicationFactor: 3
  deletionProtection: true
  config:
    retention.ms: 604800000
