# Values for the Helm chart prometheus-community/prometheus-adapter. They define the external metrics that
# hpa-brokers.yaml and hpa-connect.yaml use. KEDA does not need them.
rules:
  external:
    - name: {as: kafka_bytes_in_per_second}
      seriesQuery: kafka_server_brokertopicmetrics_bytesin_total
      resources: {overrides: {namespace: {resource: namespace}}}
      metricsQuery: >-
        sum(rate(kafka_server_brokertopicmetrics_bytesin_total{<<.LabelMatchers>>}[5m]))
    # The usage of a broker that is down is unknown. The query then has no result, which prevents a scale-in.
    - name: {as: kafka_disks_used}
      seriesQuery: gitopskafka_cluster_disk_used_ratio
      resources: {overrides: {namespace: {resource: namespace}}}
      metricsQuery: >-
        sum(max by (node) (gitopskafka_cluster_disk_used_ratio{<<.LabelMatchers>>}))
        and max(gitopskafka_cluster_nodes{<<.LabelMatchers>>,state="unready"}) == 0
    # Two workers export the same series for a moment when one takes over the cluster, so max removes the duplicates.
    - name: {as: kafka_consumer_lag}
      seriesQuery: kafka_consumergroup_lag_sum
      resources: {overrides: {namespace: {resource: namespace}}}
      metricsQuery: >-
        sum(max by (consumergroup, topic) (kafka_consumergroup_lag_sum{<<.LabelMatchers>>}))
