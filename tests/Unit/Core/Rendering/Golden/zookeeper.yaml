# Kafka before 4.0 with three ZooKeeper servers, access control, a listener for known clients, and metrics.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 3.9.2
  zookeeper:
    replicas: 3
    storage: {volumes: [{id: 0, size: 1Gi}]}
    resources: {requests: {cpu: 50m, memory: 256Mi}}
    jvm: {heap: 128Mi}
    config: {maxClientCnxns: 0}
  brokers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 1Gi}]}
  rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
  authorization: {type: simple, superUsers: [admin]}
  metrics: {jmxExporter: true}
  config: {default.replication.factor: 3, min.insync.replicas: 2}
