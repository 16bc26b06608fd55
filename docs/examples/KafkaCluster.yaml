# Three controllers and three brokers across three zones. Clients authenticate with mutual TLS.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata:
  name: orders
  namespace: streaming
spec:
  version: 4.3.1
  deletionProtection: true
  deletionDelay: 24h
  controllers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 10Gi}
    resources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {memory: 1Gi}
    jvm: {heap: 512Mi}
  brokers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 100Gi}
    resources:
      requests: {cpu: "1", memory: 4Gi}
      limits: {memory: 4Gi}
    jvm: {heap: 2Gi}
  rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
  authorization: {type: simple, superUsers: [admin]}
  config:
    default.replication.factor: 3
    min.insync.replicas: 2
