# The KEDA equivalent of hpa-brokers.yaml, which explains the numbers. Apply only one of the two files.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: orders-brokers
  namespace: streaming
spec:
  scaleTargetRef: {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaCluster, name: orders}
  minReplicaCount: 3
  maxReplicaCount: 9
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: >-
          sum(rate(kafka_server_brokertopicmetrics_bytesin_total{namespace="streaming",cluster="orders"}[5m]))
        threshold: "20000000"
        # By default, KEDA reads a missing metric as 0, which would remove brokers.
        ignoreNullValues: "false"
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: >-
          sum(max by (node) (gitopskafka_cluster_disk_used_ratio{namespace="streaming",cluster="orders"}))
          and max(gitopskafka_cluster_nodes{namespace="streaming",cluster="orders",state="unready"}) == 0
        threshold: "0.6"
        ignoreNullValues: "false"
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleUp: {stabilizationWindowSeconds: 300}
        scaleDown: {stabilizationWindowSeconds: 3600}
