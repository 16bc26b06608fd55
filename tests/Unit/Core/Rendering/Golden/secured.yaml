# Every kind of listener, racks, access control, encryption between nodes.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.2.1
  controllers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 10Gi}]}
  brokers:
    replicas: 3
    storage: {volumes: [{id: 0, size: 100Gi, class: fast}, {id: 1, size: 100Gi, class: fast}]}
    resources: {requests: {cpu: "1", memory: 4Gi}, limits: {memory: 4Gi}}
    jvm: {heap: 2Gi}
  rack: {topologyKey: topology.kubernetes.io/zone}
  internalTls: true
  listeners:
    - {name: plain, port: 9092, tls: false, authentication: {type: none}}
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
    - {name: node, port: 9094, type: nodeport, tls: true, authentication: {type: scram-sha-512}}
    - name: balanced
      port: 9095
      type: loadbalancer
      tls: true
      authentication: {type: none}
      external: {class: metallb, sourceRanges: [10.0.0.0/8], annotations: {example.com/pool: public}, certificateAndKey: {secretName: kafka-public}}
    - name: web
      port: 9096
      type: ingress
      tls: true
      authentication: {type: mtls}
      external: {bootstrapHost: kafka.example.com, brokerHost: "broker-{id}.example.com", class: nginx}
  authorization: {type: simple, superUsers: [admin]}
  config: {default.replication.factor: 3, min.insync.replicas: 2}
