# One Connect cluster that uses a converted Kafka cluster, and one that uses a managed service.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders, namespace: streaming}
spec:
  kafka:
    version: 4.3.1
    listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: combined, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 50Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: extra, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 1, roles: [broker], storage: {type: persistent-claim, size: 50Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: connect, namespace: streaming, labels: {strimzi.io/cluster: orders}}
spec: {authentication: {type: tls}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnect
metadata:
  name: shop
  namespace: streaming
  annotations: {strimzi.io/use-connector-resources: "true"}
spec:
  version: 4.3.1
  replicas: 2
  bootstrapServers: orders-kafka-bootstrap.streaming.svc:9093
  groupId: shop
  configStorageTopic: shop.configs
  offsetStorageTopic: shop.offsets
  statusStorageTopic: shop.status
  tls: {trustedCertificates: [{secretName: orders-cluster-ca-cert, pattern: "*.crt"}]}
  authentication: {type: tls, certificateAndKey: {secretName: connect, certificate: user.crt, key: user.key}}
  config:
    config.providers: kube, env
    config.providers.kube.class: io.strimzi.kafka.KubernetesSecretConfigProvider
    config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider
    key.converter: org.apache.kafka.connect.storage.StringConverter
  build:
    output: {type: docker, image: "registry.example.com/connect:1"}
    plugins:
      - name: jdbc_source
        artifacts:
          - {type: zip, url: "https://files.example.com/jdbc.zip"}
          - {type: maven, group: org.postgresql, artifact: postgresql, version: 42.7.4}
      - name: private
        artifacts: [{type: jar, url: "https://ci:hunter2@files.example.com/private.jar"}]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata: {name: customers, namespace: streaming, labels: {strimzi.io/cluster: shop}}
spec:
  class: com.example.JdbcSourceConnector
  tasksMax: 2
  autoRestart: {enabled: true, maxRestarts: 10}
  listOffsets: {toConfigMap: {name: offsets}}
  config:
    connection.url: jdbc:postgresql://database/shop
    connection.user: ${kube:streaming/shop-database:user}
    connection.password: hunter2
    topic.prefix: ${env:PREFIX}
    history.bootstrap.servers: orders-kafka-bootstrap:9093
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: archive, namespace: streaming}
spec:
  version: 3.7.0
  replicas: 1
  image: registry.example.com/archive:4
  bootstrapServers: broker.example.com:9096
  tls: {trustedCertificates: []}
  authentication: {type: plain, username: archive, passwordSecret: {secretName: archive-login, password: key}}
  config: {offset.storage.topic: archive-offsets}
  externalConfiguration:
    env: [{name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: bucket, key: secret}}}]
    volumes: [{name: drivers, configMap: {name: drivers}}]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: {name: bucket, namespace: streaming, labels: {strimzi.io/cluster: archive}}
spec:
  class: com.example.BucketSinkConnector
  pause: true
  config: {topics: clicks, tasks.max: "4"}
