# A production cluster in API version v1, with node pools, topics and every type of user.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
  namespace: streaming
  labels:
    team: platform
    app.kubernetes.io/instance: kafka-platform
  annotations:
    strimzi.io/kraft: enabled
spec:
  kafka:
    version: 4.2.1
    metadataVersion: 4.2-IV1
    rack: {topologyKey: topology.kubernetes.io/zone}
    listeners:
      - {name: scram, port: 9092, type: internal, tls: true, authentication: {type: scram-sha-512}}
      - name: mtls
        port: 9093
        type: internal
        tls: true
        authentication: {type: tls}
        networkPolicyPeers:
          - podSelector: {}
          - namespaceSelector: {matchLabels: {team: shop}}
    authorization:
      type: simple
      superUsers: [CN=admin, operations, "CN=auditor,O=Example", CN=billing, search]
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      auto.create.topics.enable: false
      broker.id.generation.enable: false
    jvmOptions: {-Xms: 4g, -Xmx: 4g, gcLoggingEnabled: true}
    metricsConfig:
      type: jmxPrometheusExporter
      valueFrom: {configMapKeyRef: {name: kafka-metrics, key: rules.yaml}}
    template:
      pod:
        metadata: {labels: {cost-center: streaming}}
        priorityClassName: stateful
        tolerations: [{key: dedicated, value: kafka, effect: NoSchedule}]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [kafka]}]}]
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {strimzi.io/cluster: orders}}}
      kafkaContainer:
        env:
          - {name: TZ, value: UTC}
          - {name: VAULT_PASSWORD, value: hunter2}
  entityOperator:
    topicOperator: {}
    userOperator: {secretPrefix: kafka-}
  cruiseControl:
    autoRebalance: [{mode: add-brokers}]
  kafkaExporter: {}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: quorum, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 3
  roles: [controller]
  storage: {type: persistent-claim, size: 20Gi}
  resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
  jvmOptions: {-Xmx: 1024m}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: large, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 4
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 500Gi, class: fast, deleteClaim: false}
      - {id: 1, type: persistent-claim, size: 500Gi, class: fast, kraftMetadata: shared}
  resources: {requests: {cpu: 2, memory: 16Gi}, limits: {memory: 16Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: small, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 2
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 200Gi, class: fast}
  resources: {requests: {cpu: 2, memory: 16Gi}, limits: {memory: 16Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: order-events, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  topicName: Order_Events
  partitions: 12
  replicas: 3
  config:
    retention.ms: 604800000
    cleanup.policy: [compact, delete]
    min.cleanable.dirty.ratio: 0.25
    leader.replication.throttled.replicas: "*"
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: clicks, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec: {}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: checkout, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: Order_, patternType: prefix}
        operations: [Read, Write, Describe]
      - {resource: {type: group, name: checkout, patternType: literal}, operations: [Read], host: "*"}
      - {resource: {type: topic, name: clicks}, operations: [Write], type: deny, host: 10.0.0.7}
      - {resource: {type: cluster}, operations: [IdempotentWrite]}
  quotas: {producerByteRate: 1048576, consumerByteRate: 2097152, requestPercentage: 55, controllerMutationRate: 2.5}
  template: {secret: {metadata: {labels: {team: checkout}}}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: billing, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  authentication:
    type: scram-sha-512
    password: {valueFrom: {secretKeyRef: {name: billing-login, key: kafka}}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: search, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  authentication: {type: tls, validityDays: 90, renewalDays: 30}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: partner, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec:
  authentication: {type: tls-external}
  quotas: {consumerByteRate: 1024000}
