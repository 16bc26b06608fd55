# The recorder creates both Secrets. Their CAs are intermediates of one root.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata:
  name: shared
  namespace: streaming
  annotations:
    gitopskafka.io/cluster-ca-secret: company-cluster-issuer
    gitopskafka.io/clients-ca-secret: company-clients-issuer
spec:
  version: 4.3.1
  deletionDelay: 24h
  controllers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  brokers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  internalTls: true
  authorization: {type: simple}
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
  quotas:
    - {user: "<default>", producerByteRate: 10Mi}
  tenants:
    - {namespaces: [shop], topicPrefixes: [shop.], groupPrefixes: [shop.], userPrefixes: [shop-]}
  policies:
    - name: teams
      scope: Tenant
      requiredLabels: [owner]
      acknowledgeDataLoss: true
      topics:
        partitions: {max: 48}
        config:
          retention.ms: {max: 30d}
        storageBudget: 500Gi
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata:
  name: shop.carts
  namespace: shop
  labels: {owner: shop}
  annotations: {gitopskafka.io/acknowledge-data-loss: carts expire after a day}
spec:
  clusterRef: {name: shared, namespace: streaming}
  partitions: 2
  replicationFactor: 1
  config: {cleanup.policy: delete, retention.ms: 86400000, retention.bytes: 1048576}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaGroup
metadata: {name: checkout, namespace: streaming}
spec:
  clusterRef: {name: orders}
  config: {consumer.session.timeout.ms: 50000}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: pooled, namespace: streaming}
spec:
  version: 4.3.1
  controllers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  brokers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi, growth: {maxSize: 10Gi}}]}
    logging: {level: WARN, format: json}
  brokerPools:
    - name: fast
      firstId: 100
      replicas: 1
      storage: {volumes: [{id: 0, size: 2Gi}]}
  internalTls: true
  selfHealing: {mode: Recommend}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: tiered, namespace: streaming}
spec:
  version: 4.1.1
  brokers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  pluginImages:
    - {name: tiered, image: "registry.example.com/tiered-storage:1.1.0", path: /plugin}
  tieredStorage:
    className: io.aiven.kafka.tieredstorage.RemoteStorageManager
    plugin: tiered
    config: {chunk.size: 4194304}
