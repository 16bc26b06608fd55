# yaml-language-server: $schema=../gitopskafka.schema.json
# Three controllers and three brokers. Clients authenticate with mutual TLS, and need ACLs.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata:
  name: main
  namespace: "__NAMESPACE__"
spec:
  version: 4.3.1
  # Set this to false in a separate commit before you delete the cluster.
  deletionProtection: true
  # A topic that you remove from Git stays for this long. Revert the commit in that time to keep it.
  deletionDelay: 24h
  controllers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 10Gi}
    resources:
      requests: {cpu: 250m, memory: 1Gi}
      limits: {memory: 1Gi}
    jvm: {heap: 512Mi}
  brokers:
    replicas: 3
    storage:
      volumes:
        - {id: 0, size: 20Gi}
    resources:
      requests: {cpu: 500m, memory: 2Gi}
      limits: {memory: 2Gi}
    jvm: {heap: 1Gi}
  # If your Kubernetes nodes are in several zones, spread the replicas across them before the first commit:
  # rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
  authorization: {type: simple}
  # A canary probes every broker. Rolling restarts and rebalances pause while they put these objectives at risk.
  monitoring:
    canary: {enabled: true}
    objectives: {availability: 99.9, latencyP99: 500ms}
  config:
    default.replication.factor: 3
    min.insync.replicas: 2
