# Anonymous clients inside Kubernetes.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.2.1
  internalTls: false
  authorization: {type: none}
  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
  controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}
  brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 100Gi}]}}
---
apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  replicas: 2
---
apiVersion: gitopskafka.io/v1alpha1
kind: RestProxy
metadata: {name: partners, namespace: streaming}
spec:
  clusterRef: {name: orders}
  formats: [json, avro]
  schemaRegistryRef: {name: shop}
