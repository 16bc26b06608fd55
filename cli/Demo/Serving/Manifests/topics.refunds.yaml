apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: refunds.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 6
  replicationFactor: 3
  config:
    min.insync.replicas: 4
