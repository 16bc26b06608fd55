apiVersion: gitopskafka.io/v1alpha1
kind: ExternalKafkaCluster
metadata: {name: partner, namespace: streaming}
spec:
  connection: {bootstrapServers: "kafka.invalid:9092"}
  mode: Manage
  ownership: {topicPrefixes: [billing.], userPrefixes: [billing-]}
---
apiVersion: gitopskafka.io/v1alpha1
kind: ExternalSchemaRegistry
metadata: {name: partner, namespace: streaming}
spec:
  connection: {url: "https://registry.invalid"}
  mode: Manage
  ownership: {prefixes: [billing.]}
---
apiVersion: gitopskafka.io/v1alpha1
kind: ExternalKafkaConnect
metadata: {name: partner, namespace: streaming}
spec:
  connection: {url: "https://connect.invalid"}
  mode: Observe
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaMirror
metadata: {name: partner, namespace: streaming}
spec:
  connectRef: {name: shop}
  sourceRef: {kind: ExternalKafkaCluster, name: partner}
  topics: {include: ["billing.*"], exclude: ["*.drafts"]}
  groups: {include: ["billing*"]}
  replicationFactor: 2
