apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  userRef: {name: schema-registry}
  replicas: 1
  compatibility: FULL
---
apiVersion: gitopskafka.io/v1alpha1
kind: Schema
metadata: {name: orders.v1-value, namespace: streaming}
spec:
  schemaRegistryRef: {name: shop}
  schema: '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "string"}]}'
---
apiVersion: gitopskafka.io/v1alpha1
kind: RestProxy
metadata: {name: partners, namespace: streaming}
spec:
  clusterRef: {name: legacy}
  replicas: 1
  formats: [json]
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnect
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  userRef: {name: connect}
  replicas: 1
  plugins:
    - name: jdbc
      artifacts: [{type: zip, url: "https://repo.example.com/plugins/jdbc-10.8.4.zip"}]
  secrets: [{name: shop-database}, {name: partner-mirror}]
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnector
metadata: {name: customers, namespace: streaming}
spec:
  connectRef: {name: shop}
  class: io.confluent.connect.jdbc.JdbcSourceConnector
  tasksMax: 2
  config:
    connection.url: jdbc:postgresql://database.shop.svc/shop
    connection.password: ${secrets:shop-database:password}
    topic.prefix: shop.
---
# The Secret does not exist, so the reconciler never connects to this URL.
apiVersion: gitopskafka.io/v1alpha1
kind: GitSource
metadata: {name: payments, namespace: streaming}
spec:
  url: https://git.example.com/payments.git
  branch: main
  credentials: {name: payments-git}
