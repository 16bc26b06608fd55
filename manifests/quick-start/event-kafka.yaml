# A single Kafka node for the event topic of the quick start (docs/quick-start.md). It has no replication, encryption or
# authentication, so do not use it in production.
apiVersion: v1
kind: Namespace
metadata:
  name: gitopskafka-events
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka, namespace: gitopskafka-events}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=0
    controller.listener.names=CONTROLLER
    controller.quorum.bootstrap.servers=localhost:9090
    inter.broker.listener.name=INTERNAL
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT
    listeners=CONTROLLER://localhost:9090,INTERNAL://localhost:9091,CLIENT://0.0.0.0:9092
    advertised.listeners=CONTROLLER://localhost:9090,INTERNAL://localhost:9091,CLIENT://kafka.gitopskafka-events.svc:9092
    log.dirs=/var/lib/events/log
    auto.create.topics.enable=false
    group.initial.rebalance.delay.ms=0
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=1
    transaction.state.log.min.isr=1
    transaction.state.log.replication.factor=1
    log.cleaner.dedupe.buffer.size=16777216
  start.sh: |
    set -eu
    /opt/kafka/bin/kafka-storage.sh format --standalone --ignore-formatted \
      --cluster-id QuickStartEventTopicAA --config /etc/events/server.properties
    exec /opt/kafka/bin/kafka-server-start.sh /etc/events/server.properties
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: gitopskafka-events}
spec:
  selector: {app.kubernetes.io/name: event-kafka}
  ports: [{name: kafka, port: 9092, protocol: TCP}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: gitopskafka-events}
spec:
  serviceName: kafka
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: event-kafka}
  template:
    metadata:
      labels: {app.kubernetes.io/name: event-kafka}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: kafka
          image: apache/kafka:4.3.1
          command: [sh, /etc/events/start.sh]
          env:
            - {name: KAFKA_HEAP_OPTS, value: -Xmx256m}
            - {name: LOG_DIR, value: /tmp}
          ports: [{name: kafka, containerPort: 9092, protocol: TCP}]
          readinessProbe: {tcpSocket: {port: kafka}, periodSeconds: 1}
          resources: {requests: {cpu: 50m, memory: 384Mi}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: config, mountPath: /etc/events, readOnly: true}
            - {name: data, mountPath: /var/lib/events}
      volumes:
        - {name: config, configMap: {name: kafka}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
