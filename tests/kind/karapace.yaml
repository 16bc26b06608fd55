# The quick start has no Karapace pods, so these resources add them to its cluster.
apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: quick-start}
spec:
  clusterRef: {name: shop}
  replicas: 1
---
apiVersion: gitopskafka.io/v1alpha1
kind: Schema
metadata: {name: orders-value, namespace: quick-start}
spec:
  schemaRegistryRef: {name: shop}
  schema: |
    {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "string"}]}
---
apiVersion: gitopskafka.io/v1alpha1
kind: RestProxy
metadata: {name: shop, namespace: quick-start}
spec:
  clusterRef: {name: shop}
  schemaRegistryRef: {name: shop}
  replicas: 1
