# Copies the customers table of a database into a topic.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnector
metadata:
  name: customers
  namespace: streaming
spec:
  connectRef: {name: shop}
  class: io.confluent.connect.jdbc.JdbcSourceConnector
  tasksMax: 2
  state: running
  autoRestart: {maxRestarts: 10}
  config:
    connection.url: jdbc:postgresql://database.shop.svc/shop
    connection.user: connect
    connection.password: ${secrets:shop-database:password}
    mode: timestamp
    timestamp.column.name: changed_at
    table.whitelist: customers
    topic.prefix: shop.
    topic.creation.default.partitions: -1
    topic.creation.default.replication.factor: -1
