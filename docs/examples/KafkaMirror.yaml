# Copies the order topics, and the offsets of the billing groups, from an external cluster.
# The KafkaConnect runs on the target cluster, and lists the generated Secret legacy-mirror in spec.secrets.
apiVersion: gitopskafka.io/v1alpha1
kind: KafkaMirror
metadata:
  name: legacy
  namespace: streaming
spec:
  connectRef: {name: mover}
  sourceRef: {kind: ExternalKafkaCluster, name: legacy}
  topics:
    include: ["orders.*"]
    exclude: ["*.drafts"]
  groups:
    include: ["billing*"]
  replicationFactor: 3
  tasksMax: 4
