# Combined nodes, nothing kept.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.3.1
  internalTls: false
  authorization: {type: none}
  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
  brokers: {replicas: 1, storage: {ephemeral: true}}
