# Broker pools that differ in storage and scheduling, with the IDs that Strimzi assigned or will assign.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events, namespace: streaming}
spec:
  kafka:
    version: 4.2.1
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    resources: {requests: {cpu: 1, memory: 8Gi}, limits: {memory: 8Gi}}
    jvmOptions: {-Xmx: 2g}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: quorum, namespace: streaming, labels: {strimzi.io/cluster: events}}
spec:
  replicas: 3
  roles: [controller]
  storage: {type: persistent-claim, size: 20Gi}
status: {nodeIds: [3, 4, 5]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: general, namespace: streaming, labels: {strimzi.io/cluster: events}}
spec:
  replicas: 4
  roles: [broker]
  storage: {type: persistent-claim, size: 200Gi, class: standard}
status: {nodeIds: [0, 1, 2, 6]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: fast
  namespace: streaming
  labels: {strimzi.io/cluster: events}
  annotations: {strimzi.io/remove-node-ids: "[100]"}
spec:
  replicas: 2
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 1Ti, class: nvme, deleteClaim: true}
      - {id: 1, type: persistent-claim, size: 20Gi, class: standard, deleteClaim: true, kraftMetadata: shared}
  resources: {requests: {cpu: 8, memory: 32Gi}, limits: {memory: 32Gi}}
  jvmOptions: {-Xms: 6g, -Xmx: 6g}
  template:
    pod:
      tolerations: [{key: disk, value: nvme, effect: NoSchedule}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [nvme]}]}]
    perPodService: {metadata: {labels: {tier: fast}}}
status: {nodeIds: [100, 101]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: archive.v2
  namespace: streaming
  labels: {strimzi.io/cluster: events}
  annotations: {strimzi.io/next-node-ids: "[500-599]"}
spec:
  replicas: 1
  roles: [broker]
  storage: {type: persistent-claim, size: 4Ti, class: hdd}
