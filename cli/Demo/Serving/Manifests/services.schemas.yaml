apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  userRef: {name: schema-registry}
  tls: {secretName: shop-registry-tls}
  authentication:
    type: basic
    users:
      secretKeyRef: {name: shop-registry-users, key: users}
  replicas: 2
---
apiVersion: gitopskafka.io/v1alpha1
kind: Schema
metadata: {name: orders.v1-value, namespace: streaming}
spec:
  schemaRegistryRef: {name: shop}
  type: AVRO
  compatibility: BACKWARD
  schema: |
    {
      "type": "record",
      "name": "Order",
      "fields": [
        {"name": "id", "type": "string"},
        {"name": "customerId", "type": "string"},
        {"name": "totalCents", "type": "long"}
      ]
    }
---
apiVersion: gitopskafka.io/v1alpha1
kind: Schema
metadata: {name: payments.v1-value, namespace: streaming}
spec:
  schemaRegistryRef: {name: shop}
  type: AVRO
  compatibility: BACKWARD
  schema: |
    {
      "type": "record",
      "name": "Payment",
      "fields": [
        {"name": "orderId", "type": "string"},
        {"name": "amountCents", "type": "long"}
      ]
    }
