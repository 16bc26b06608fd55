# Three controllers and three brokers with volumes.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.3.1
  internalTls: false
  authorization: {type: none}
  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
  controllers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 1Gi}]}
  brokers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 1Gi}]}
    resources: {requests: {cpu: 50m, memory: 384Mi}}
    jvm: {heap: 256Mi}
  config: {min.insync.replicas: 2}
