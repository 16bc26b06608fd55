# The default manifests of the cluster that holds the event topic. To manage one of these resources from Git, copy its
# whole manifest to your repository. See docs/guides/production.md#event-cluster.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata:
  name: gitopskafka-events
  namespace: gitopskafka
spec:
  version: 4.3.1
  deletionProtection: true
  brokers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 10Gi}
    resources:
      requests: {cpu: 100m, memory: 1Gi}
      limits: {memory: 1Gi}
    jvm: {heap: 384Mi}
  internalTls: true
  listeners:
    - name: events
      port: 9093
      tls: true
      authentication: {type: mtls}
      networkPolicyPeers:
        - podSelector: {matchLabels: {app.kubernetes.io/name: gitopskafka}}
  authorization: {type: simple}
  config:
    auto.create.topics.enable: false
    default.replication.factor: 3
    min.insync.replicas: 2
    offsets.topic.replication.factor: 3
    offsets.topic.num.partitions: 1
    log.cleaner.dedupe.buffer.size: 16777216
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata:
  name: gitopskafka-events
  namespace: gitopskafka
spec:
  clusterRef: {name: gitopskafka-events}
  topicName: gitopskafka.changes
  deletionProtection: true
  partitions: 12
  replicationFactor: 3
  config:
    cleanup.policy: delete
    retention.ms: -1
    retention.bytes: -1
    min.insync.replicas: 2
    max.message.bytes: 1001024
---
# The reconciler, the worker and the webhook.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata:
  name: gitopskafka-events
  namespace: gitopskafka
spec:
  clusterRef: {name: gitopskafka-events}
  deletionProtection: true
  authentication: {type: mtls}
  acls:
    - resource: {type: topic, name: gitopskafka.changes, patternType: literal}
      operations: [Read, Write, Describe, DescribeConfigs]
    - resource: {type: group, name: gitopskafka-, patternType: prefixed}
      operations: [Read, Describe]
---
# Auditors.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata:
  name: gitopskafka-events-reader
  namespace: gitopskafka
spec:
  clusterRef: {name: gitopskafka-events}
  deletionProtection: true
  authentication: {type: mtls}
  acls:
    - resource: {type: topic, name: gitopskafka.changes, patternType: literal}
      operations: [Read, Describe, DescribeConfigs]
    - resource: {type: group, name: gitopskafka-trail-reader, patternType: literal}
      operations: [Read, Describe]
