# An old cluster in API version v1beta2, as "kubectl get -o yaml" prints it.
apiVersion: v1
kind: List
metadata: {resourceVersion: ""}
items:
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata:
      name: legacy
      namespace: streaming
      uid: 0d3c1f0e-6f0b-4a51-9d0e-2f3f6a1c7b11
      generation: 7
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"note":"hunter2"}}'
    spec:
      kafka:
        version: 3.6.1
        replicas: 3
        listeners:
          - {name: plain, port: 9092, type: internal, tls: false}
          - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        authorization: {type: simple}
        config:
          inter.broker.protocol.version: "3.6"
          log.message.format.version: "3.6"
          zookeeper.connection.timeout.ms: 6000
          log.retention.hours: 72
          sasl.jaas.config: 'com.example.Login required password="hunter2";'
        storage:
          type: persistent-claim
          size: 100Gi
          deleteClaim: true
          overrides: [{broker: 0, class: zone-a}]
        readinessProbe: {initialDelaySeconds: 15}
      zookeeper:
        replicas: 3
        config: {autopurge.purgeInterval: 1}
        storage: {type: persistent-claim, size: 10Gi, selector: {disk: ssd}}
      entityOperator:
        topicOperator: {watchedNamespace: shop}
      maintenanceTimeWindows: ["* * 0-1 ? * SUN"]
    status:
      clusterId: 5L6g3nShT-eMCtK--X86sw
      listeners:
        - {name: tls, bootstrapServers: "legacy-kafka-bootstrap.streaming.svc:9093"}
  - apiVersion: kafka.strimzi.io/v1beta1
    kind: KafkaTopic
    metadata: {name: carts, namespace: shop, labels: {strimzi.io/cluster: legacy}}
    spec: {partitions: 3, replicas: 3, config: {segment.bytes: "1073741824", message.format.version: 2.8-IV1}}
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata: {name: consumer-offsets, namespace: shop, labels: {strimzi.io/cluster: legacy}}
    spec: {topicName: __consumer_offsets, partitions: 50}
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaUser
    metadata: {name: carts, namespace: streaming, labels: {strimzi.io/cluster: legacy}}
    spec:
      authentication: {type: tls}
      authorization:
        type: simple
        acls:
          - {resource: {type: topic, name: carts}, operation: Write}
          - {resource: {type: topic, name: carts}, operation: Describe}
          - {resource: {type: group, name: carts, operation: Read}}
