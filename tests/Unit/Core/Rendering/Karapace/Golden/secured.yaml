# Certificates and passwords everywhere, clients from outside, and settings of one's own.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaCluster
metadata: {name: orders, namespace: streaming}
spec:
  version: 4.2.1
  internalTls: false
  controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}
  brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 100Gi}]}}
  listeners:
    - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
    - {name: login, port: 9094, tls: true, authentication: {type: scram-sha-512}}
  authorization: {type: simple}
---
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaUser
metadata: {name: schema-registry, namespace: streaming}
spec:
  clusterRef: {name: orders}
  authentication: {type: mtls}
---
apiVersion: gitopskafka.io/v1alpha1
kind: SchemaRegistry
metadata: {name: shop, namespace: streaming}
spec:
  clusterRef: {name: orders}
  userRef: {name: schema-registry}
  replicas: 2
  compatibility: FULL
  tls: {secretName: shop-tls, clientCertificates: requested, clientAuthorities: {secretKeyRef: {name: partners-ca, key: ca.crt}}}
  authentication: {users: {secretKeyRef: {name: shop-users, key: users}}}
  expose: {type: loadbalancer, class: metallb, sourceRanges: [10.0.0.0/8], annotations: {example.com/pool: public}}
  config: {master_election_strategy: highest}
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 512Mi}}
---
apiVersion: gitopskafka.io/v1alpha1
kind: RestProxy
metadata: {name: partners, namespace: streaming}
spec:
  clusterRef: {name: orders}
  replicas: 2
  sessionAffinity: true
  formats: [json, avro]
  schemaRegistryRef: {name: shop}
  tls: {secretName: partners-tls}
  authentication: {type: kafka}
  expose: {type: ingress, host: kafka.example.com, class: nginx}
  maxRequestBytes: 1Mi
  producer: {config: {acks: all, linger.ms: 5}}
  consumer: {config: {session.timeout.ms: 30000}, idleTimeout: 10m}
