apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: ledger, namespace: streaming}
spec:
  kafka:
    version: 4.2.1
    replicas: 3
    storage: {type: persistent-claim, size: 100Gi}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - {name: mesh, port: 9093, type: cluster-ip, tls: true}
      - {name: router, port: 9094, type: route, tls: true}
      - name: edge
        port: 9095
        type: tlsroute
        tls: true
        configuration:
          parentRefs: [{name: edge, namespace: gateways, sectionName: kafka}]
          bootstrap: {host: kafka.example.com}
          brokers:
            - {broker: 0, host: east.example.com}
            - {broker: 1, host: west.example.com, advertisedPort: 8443}
            - {broker: 2, host: north.example.com, annotations: {example.com/zone: north}}
    jvmOptions:
      -XX: {UseZGC: "true", MaxMetaspaceSize: 256m}
      javaSystemProperties:
        - {name: javax.net.debug, value: ssl}
        - {name: javax.net.ssl.keyStorePassword, value: hunter2}
    livenessProbe: {initialDelaySeconds: 15, timeoutSeconds: 5}
    logging:
      type: inline
      loggers:
        rootLogger.level: WARN
        logger.raft.name: org.apache.kafka.raft
        logger.raft.level: debug
        log4j.logger.kafka.authorizer.logger: INFO, CONSOLE
        appender.console.layout.pattern: "%m%n"
    quotas: {type: kafka, producerByteRate: 1048576, requestPercentage: 50}
    metricsConfig:
      type: jmxPrometheusExporter
      valueFrom: {configMapKeyRef: {name: ledger-metrics, key: rules.yaml}}
  kafkaExporter: {groupRegex: "^billing-.*", topicExcludeRegex: scratch}
  cruiseControl:
    config: {default.replication.throttle: 10485760, hard.goals: RackAwareGoal}
    autoRebalance: [{mode: add-brokers}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger-metrics, namespace: streaming}
data:
  rules.yaml: |
    lowercaseOutputName: true
    rules:
      - pattern: kafka.server<type=(.+), name=(.+)><>Value
        name: ledger_$1_$2
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaRebalance
metadata: {name: fill, namespace: streaming, labels: {strimzi.io/cluster: ledger}}
spec: {mode: add-brokers, brokers: [1, 2], skipHardGoalCheck: true}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaBridge
metadata: {name: http, namespace: streaming}
spec:
  replicas: 2
  bootstrapServers: ledger-kafka-bootstrap:9092
  http: {port: 8080}
  producer: {config: {linger.ms: 5, delivery.timeout.ms: 300000}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: etl, namespace: streaming}
spec:
  replicas: 0
  bootstrapServers: ledger-kafka-bootstrap:9092
  plugins:
    - name: jdbc
      artifacts: [{type: image, reference: "registry.example.com/jdbc:10.8.4"}]
