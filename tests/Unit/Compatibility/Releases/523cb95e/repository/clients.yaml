apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata: {name: orders.v1, namespace: streaming}
spec:
  clusterRef: {name: orders}
  partitions: 3
  replicationFactor: 2
  deletionProtection: true
  config: {retention.ms: 604800000, cleanup.policy: "compact,delete", preallocate: false, min.cleanable.dirty.ratio: 0.25}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata: {name: checkout, namespace: streaming}
spec:
  clusterRef: {name: orders}
  authentication: {type: scram-sha-512}
  acls:
    - {resource: {type: topic, name: orders., patternType: prefixed}, operations: [Read, Write]}
    - {resource: {type: group, name: checkout}, operations: [Read]}
    - {resource: {type: topic, name: salaries., patternType: prefixed}, operations: [Read], permission: deny}
  quotas: {producerByteRate: 10Mi, requestPercentage: 50}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata: {name: connect, namespace: streaming}
spec:
  clusterRef: {name: orders}
  authentication: {type: mtls}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata: {name: schema-registry, namespace: streaming}
spec:
  clusterRef: {name: orders}
  authentication: {type: mtls}
