apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnect
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  userRef: {name: shop-connect}
  restApi: {protection: networkPolicy}
  replicas: 2
  resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
  jvm: {heap: 1Gi}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnector
metadata: {name: customers, namespace: streaming}
spec:
  connectRef: {name: shop}
  class: org.apache.kafka.connect.file.FileStreamSourceConnector
  config:
    file: /data/customers.jsonl
    topic: shop.customers
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaConnector
metadata: {name: supplier-stock, namespace: streaming}
spec:
  connectRef: {name: shop}
  class: org.apache.kafka.connect.file.FileStreamSourceConnector
  config:
    file: /data/supplier-stock.jsonl
    topic: inventory.v1
