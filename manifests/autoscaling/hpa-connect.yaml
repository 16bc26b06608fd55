# Scales the KafkaConnect shop by the lag of its sink connector archive, which reads from the KafkaCluster orders. The
# manifest of the KafkaConnect must omit spec.replicas. prometheus-adapter.yaml defines the metric.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop-connect
  namespace: streaming
spec:
  scaleTargetRef: {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaConnect, name: shop}
  minReplicas: 2
  # A new worker only takes over existing tasks, so do not exceed the number of tasks.
  maxReplicas: 6
  metrics:
    # One worker for each 50,000 unread records.
    - type: External
      external:
        metric: {name: kafka_consumer_lag, selector: {matchLabels: {cluster: orders, consumergroup: connect-archive}}}
        target: {type: AverageValue, averageValue: 50k}
  # Connect reassigns the tasks of a removed worker only after scheduled.rebalance.max.delay.ms, by default 1 minute.
  # The lag that builds up meanwhile must not add the worker again.
  behavior:
    scaleUp: {stabilizationWindowSeconds: 180}
    scaleDown: {stabilizationWindowSeconds: 1800}
