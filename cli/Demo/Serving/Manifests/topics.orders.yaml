apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: orders.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 12
  replicationFactor: 3
  config:
    retention.ms: 604800000
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: payments.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 6
  replicationFactor: 3
  config:
    retention.ms: 2592000000
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: shipments.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 6
  replicationFactor: 3
  config:
    retention.ms: 604800000
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: inventory.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 6
  replicationFactor: 3
  config:
    cleanup.policy: compact
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: shop.customers, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 3
  replicationFactor: 3
  config:
    cleanup.policy: compact
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: notifications.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 3
  replicationFactor: 3
  config:
    retention.ms: 86400000
    segment.ms: 21600000
