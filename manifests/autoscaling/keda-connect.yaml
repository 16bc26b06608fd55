# The KEDA equivalent of hpa-connect.yaml, which explains the numbers. Apply only one of the two files.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: shop-connect
  namespace: streaming
spec:
  scaleTargetRef: {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaConnect, name: shop}
  minReplicaCount: 2
  maxReplicaCount: 6
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: >-
          sum(max by (consumergroup, topic)
          (kafka_consumergroup_lag_sum{namespace="streaming",cluster="orders",consumergroup="connect-archive"}))
        threshold: "50000"
        # By default, KEDA reads a missing metric as 0, which would remove workers.
        ignoreNullValues: "false"
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleUp: {stabilizationWindowSeconds: 180}
        scaleDown: {stabilizationWindowSeconds: 1800}
