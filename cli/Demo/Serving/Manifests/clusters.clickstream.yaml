apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: clickstream, namespace: analytics}
spec:
  version: 4.3.1
  controllers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 10Gi}]}
    resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
    jvm: {heap: 512Mi}
  brokers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 1Ti}]}
    resources: {requests: {cpu: "2", memory: 8Gi}, limits: {memory: 8Gi}}
    jvm: {heap: 2Gi}
  rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: clients, port: 9093, tls: true, authentication: {type: mtls}}
  authorization: {type: simple}
  config:
    default.replication.factor: 3
    min.insync.replicas: 2
  monitoring:
    canary: {enabled: true}
    objectives: {availability: "99.9", latencyP99: 250ms}
    consumerLag: {interval: 5s}
