# A cluster that the platform team shares with the team in the namespace "shop". Create both namespaces first.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata:
  name: shared
  namespace: streaming
spec:
  version: 4.3.1
  profile: production
  deletionProtection: true
  deletionDelay: 24h
  controllers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 10Gi}
    resources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {memory: 1Gi}
    jvm: {heap: 512Mi}
  brokers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 100Gi}
    resources:
      requests: {cpu: "1", memory: 4Gi}
      limits: {memory: 4Gi}
    jvm: {heap: 2Gi}
  internalTls: true
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
  authorization: {type: simple}
  config:
    default.replication.factor: 3
    min.insync.replicas: 2
    offsets.topic.replication.factor: 3
    transaction.state.log.replication.factor: 3
    transaction.state.log.min.isr: 2
    auto.create.topics.enable: false
  # The grant determines which names the team may use.
  tenants:
    - namespaces: [shop]
      topicPrefixes: [shop.]
      groupPrefixes: [shop.]
      userPrefixes: [shop-]
      maxPartitions: 200
  # The policy limits what the team may declare.
  policies:
    - name: teams
      scope: Tenant
      message: Contact the platform team if you need more.
      requiredLabels: [owner]
      topics:
        partitions: {max: 48}
        replicationFactor: {values: [3]}
        config:
          retention.ms: {max: 30d}
          min.insync.replicas: {min: 2}
        storageBudget: 100Gi
      users:
        maxQuotas: {producerByteRate: 10Mi, consumerByteRate: 20Mi}
        forbiddenAcls:
          - {type: topic, operations: [Alter, AlterConfigs]}
---
# The remaining manifests usually belong in the team's own repository.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaTopic
metadata:
  name: shop.carts
  namespace: shop
  labels: {owner: shop}
spec:
  clusterRef: {name: shared, namespace: streaming}
  partitions: 6
  replicationFactor: 3
  config:
    cleanup.policy: delete
    min.insync.replicas: 2
    retention.ms: 604800000
    retention.bytes: 2147483648
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata:
  name: shop-web
  namespace: shop
  labels: {owner: shop}
spec:
  clusterRef: {name: shared, namespace: streaming}
  authentication: {type: mtls}
  acls:
    - {resource: {type: topic, name: shop.carts}, operations: [Read, Write, Describe]}
    - {resource: {type: group, name: shop.web}, operations: [Read]}
  quotas: {producerByteRate: 5Mi, consumerByteRate: 10Mi}
