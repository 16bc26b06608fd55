# Three controllers and three brokers as one would start them by hand: the floor that the product is measured against.
# Volumes, heap, requests, probes, settings and class archives equal those of OrdersManifests.Cluster.
apiVersion: v1
kind: Namespace
metadata: {name: floor}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka, namespace: floor}
data:
  java.security: |
    networkaddress.cache.ttl=5
    networkaddress.cache.negative.ttl=0
  start.sh: |
    set -eu
    ordinal=${HOSTNAME##*-}
    case $ROLE in
      controller) id=$((1000 + ordinal)) port=9090 format="--initial-controllers 1000@controller-0.controller.floor.svc:9090:DAAAAAAAAAAAAAAAAAAAAA,1001@controller-1.controller.floor.svc:9090:BAAAAAAAAAAAAAAAAAAAAA,1002@controller-2.controller.floor.svc:9090:CAAAAAAAAAAAAAAAAAAAAA" ;;
      broker) id=$ordinal port=9092 format=--no-initial-controllers ;;
    esac
    cat > /tmp/server.properties <<P
    process.roles=$ROLE
    node.id=$id
    controller.listener.names=CONTROLLER
    controller.quorum.bootstrap.servers=controller-0.controller.floor.svc:9090,controller-1.controller.floor.svc:9090,controller-2.controller.floor.svc:9090
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAIN:PLAINTEXT
    listeners=$LISTENER://0.0.0.0:$port
    advertised.listeners=$LISTENER://$HOSTNAME.$ROLE.floor.svc:$port
    inter.broker.listener.name=PLAIN
    log.dirs=/data/logs
    default.replication.factor=3
    min.insync.replicas=2
    P
    if [ $ROLE = controller ]; then sed -i /inter.broker/d /tmp/server.properties; fi
    if [ ! -f /data/logs/meta.properties ]; then
      KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=/opt/kafka/storage.jsa" \
        /opt/kafka/bin/kafka-storage.sh format --cluster-id FloorFloorFloorFloorFA --config /tmp/server.properties $format
    fi
    export KAFKA_HEAP_OPTS="-Xms256m -Xmx256m" KAFKA_OPTS="-Djava.security.properties=/config/java.security -XX:SharedArchiveFile=/opt/kafka/kafka.jsa" EXTRA_ARGS=
    exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
---
apiVersion: v1
kind: Service
metadata: {name: controller, namespace: floor}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {role: controller}, ports: [{port: 9090, protocol: TCP}]}
---
apiVersion: v1
kind: Service
metadata: {name: broker, namespace: floor}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {role: broker}, ports: [{port: 9092, protocol: TCP}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: controller, namespace: floor}
spec:
  replicas: 3
  serviceName: controller
  podManagementPolicy: Parallel
  selector: {matchLabels: {role: controller}}
  template:
    metadata: {labels: {role: controller}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: controller}}}}]}}
      containers:
        - name: kafka
          image: apache/kafka:4.3.1
          command: [sh, /config/start.sh]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env: [{name: ROLE, value: controller}, {name: LISTENER, value: CONTROLLER}, {name: LOG_DIR, value: /tmp}]
          resources: {requests: {cpu: 50m, memory: 384Mi}}
          readinessProbe: {tcpSocket: {port: 9090}, periodSeconds: 1}
          volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
      volumes: [{name: config, configMap: {name: kafka}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker, namespace: floor}
spec:
  replicas: 3
  serviceName: broker
  podManagementPolicy: Parallel
  selector: {matchLabels: {role: broker}}
  template:
    metadata: {labels: {role: broker}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: broker}}}}]}}
      containers:
        - name: kafka
          image: apache/kafka:4.3.1
          command: [sh, /config/start.sh]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env: [{name: ROLE, value: broker}, {name: LISTENER, value: PLAIN}, {name: LOG_DIR, value: /tmp}]
          resources: {requests: {cpu: 50m, memory: 384Mi}}
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 1}
          volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
      volumes: [{name: config, configMap: {name: kafka}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
