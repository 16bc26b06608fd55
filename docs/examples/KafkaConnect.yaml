# Two Kafka Connect workers with a JDBC plugin. Connectors can reference one Secret.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnect
metadata:
  name: shop
  namespace: streaming
spec:
  clusterRef: {name: orders}
  userRef: {name: connect}
  restApi: {protection: networkPolicy}
  replicas: 2
  image: apache/kafka:4.3.1
  plugins:
    - name: jdbc
      artifacts:
        - {type: zip, url: "https://repo.example.com/plugins/jdbc-10.8.4.zip"}
  schemaRegistryRef: {name: shop}
  secrets:
    - {name: shop-database}
  config:
    key.converter: org.apache.kafka.connect.storage.StringConverter
    exactly.once.source.support: enabled
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  jvm: {heap: 1Gi}
