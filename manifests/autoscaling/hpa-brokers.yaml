# Scales the brokers of the KafkaCluster orders by traffic and by disk usage, whichever needs more brokers. The
# manifest of the cluster must omit spec.brokers.replicas. prometheus-adapter.yaml defines the metrics.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: orders-brokers
  namespace: streaming
spec:
  scaleTargetRef: {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaCluster, name: orders}
  # Use at least the highest replication factor.
  minReplicas: 3
  maxReplicas: 9
  # Both metrics are totals of the cluster, so they do not change when partitions move.
  metrics:
    # One broker for each 20 MB/s that clients write. This metric requires spec.metrics.jmxExporter.
    - type: External
      external:
        metric: {name: kafka_bytes_in_per_second, selector: {matchLabels: {cluster: orders}}}
        target: {type: AverageValue, averageValue: 20M}
    # Enough brokers to keep the volumes 60% full on average.
    - type: External
      external:
        metric: {name: kafka_disks_used, selector: {matchLabels: {cluster: orders}}}
        target: {type: AverageValue, averageValue: 600m}
  # Every change copies data, so the load must stay high for 5 minutes, or low for an hour.
  behavior:
    scaleUp: {stabilizationWindowSeconds: 300}
    scaleDown: {stabilizationWindowSeconds: 3600}
