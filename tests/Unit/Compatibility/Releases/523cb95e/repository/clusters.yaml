apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.3.1
  controllers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  brokers:
    replicas: 2
    storage: {volumes: [{id: 0, size: 10Gi}, {id: 1, size: 10Gi}]}
    resources: {requests: {cpu: "1", memory: 4Gi}, limits: {memory: 4Gi}}
    jvm: {heap: 2Gi}
  rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
    - {name: login, port: 9094, type: nodeport, tls: true, authentication: {type: scram-sha-512}}
    - name: web
      port: 9095
      type: ingress
      tls: true
      authentication: {type: mtls}
      external: {bootstrapHost: kafka.example.com, brokerHost: "broker-{id}.example.com", class: nginx}
  authorization: {type: simple, superUsers: [admin]}
  metrics: {jmxExporter: true}
  monitoring:
    canary: {enabled: true}
    objectives: {availability: "99.9", latencyP99: 250ms}
  config: {default.replication.factor: 2, min.insync.replicas: 1, log.retention.hours: 72}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: legacy, namespace: streaming}
spec:
  version: 3.9.2
  zookeeper:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
  brokers:
    replicas: 1
    storage: {volumes: [{id: 0, size: 1Gi}]}
