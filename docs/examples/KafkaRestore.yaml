# Restores one topic as it was at a commit, under a new name, and sets the offsets of one consumer group in it.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaRestore
metadata:
  name: orders-before-migration
  namespace: streaming
spec:
  clusterRef: {name: orders}
  backupRef: {name: orders}
  point: {commit: "69f74e14"}
  topics:
    include: [orders.v1]
  rename:
    - {from: "orders.*", to: "restored.orders.*"}
  groups:
    include: [billing]
