# MirrorMaker in both API versions, and the kinds that are only reported.
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: standby, namespace: streaming}
spec:
  kafka:
    version: 3.9.1
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 50Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 5Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaMirrorMaker2
metadata: {name: copy, namespace: streaming}
spec:
  replicas: 2
  target:
    alias: standby
    bootstrapServers: standby-kafka-bootstrap:9092
    groupId: copy
    configStorageTopic: copy-configs
    offsetStorageTopic: copy-offsets
    statusStorageTopic: copy-status
  mirrors:
    - source:
        alias: eu
        bootstrapServers: eu.example.com:9093
        tls: {}
        authentication: {type: scram-sha-512, username: mirror, passwordSecret: {secretName: eu, password: password}}
      topicsPattern: 'orders\..*|payments'
      topicsExcludePattern: '.*-retry'
      groupsPattern: checkout-.*, billing
      sourceConnector:
        tasksMax: 4
        config:
          replication.factor: 3
          replication.policy.class: org.apache.kafka.connect.mirror.IdentityReplicationPolicy
          sync.topic.acls.enabled: "true"
          refresh.topics.interval.seconds: 30
      checkpointConnector:
        config:
          replication.policy.class: org.apache.kafka.connect.mirror.IdentityReplicationPolicy
          sync.group.offsets.enabled: "true"
    - source: {alias: us, bootstrapServers: "us.example.com:9092"}
      topicsPattern: 'orders-[0-9]+'
      sourceConnector: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata: {name: archive, namespace: streaming}
spec:
  replicas: 1
  connectCluster: standby
  clusters:
    - alias: primary
      bootstrapServers: primary-kafka-bootstrap.other.svc:9093
      tls: {trustedCertificates: [{secretName: primary-cluster-ca-cert, certificate: ca.crt}]}
    - {alias: standby, bootstrapServers: "standby-kafka-bootstrap:9092"}
  mirrors:
    - sourceCluster: primary
      targetCluster: standby
      topicsPattern: audit.v1
      groupsPattern: .*
      sourceConnector: {config: {replication.factor: -1, sync.topic.acls.enabled: "false"}}
      heartbeatConnector: {}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaBridge
metadata: {name: http, namespace: streaming}
spec: {replicas: 1, bootstrapServers: "standby-kafka-bootstrap:9092"}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaRebalance
metadata: {name: full, namespace: streaming, labels: {strimzi.io/cluster: standby}}
spec: {}
---
apiVersion: access.strimzi.io/v1alpha1
kind: KafkaAccess
metadata: {name: checkout, namespace: streaming}
spec: {kafka: {name: standby}}
---
apiVersion: v1
kind: Secret
metadata: {name: eu, namespace: streaming}
stringData: {password: hunter2}
