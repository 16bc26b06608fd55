apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: page-views, namespace: analytics}
spec:
  clusterRef: {name: clickstream}
  partitions: 12
  replicationFactor: 3
  config:
    retention.ms: 259200000
    segment.ms: 21600000
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: searches, namespace: analytics}
spec:
  clusterRef: {name: clickstream}
  partitions: 6
  replicationFactor: 3
  config:
    retention.ms: 604800000
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: sessions, namespace: analytics}
spec:
  clusterRef: {name: clickstream}
  partitions: 6
  replicationFactor: 3
  config:
    retention.ms: 86400000
    segment.ms: 21600000
