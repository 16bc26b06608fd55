# Run these tests with: promtool test rules lag.test.yaml
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: Only groups that are in use and behind fire, also across a handover
    interval: 1m
    input_series:
      # The members of billing have stopped. Another worker takes over the cluster after 20 minutes.
      - {series: 'kafka_consumergroup_lag_max_seconds{pod="worker-0",namespace="streaming",cluster="orders",consumergroup="billing",topic="orders.v1"}', values: '0+60x19 stale'}
      - {series: 'kafka_consumergroup_lag_max_seconds{pod="worker-1",namespace="streaming",cluster="orders",consumergroup="billing",topic="orders.v1"}', values: '_x20 1200+60x20'}
      - {series: 'kafka_consumergroup_members{namespace="streaming",cluster="orders",consumergroup="billing"}', values: '0x40'}
      - {series: 'kafka_consumergroup_lag_max_seconds{namespace="streaming",cluster="orders",consumergroup="abandoned",topic="orders.v1"}', values: '90000+60x40'}
      - {series: 'kafka_consumergroup_members{namespace="streaming",cluster="orders",consumergroup="abandoned"}', values: '0x40'}
      - {series: 'kafka_consumergroup_lag_max_seconds{namespace="streaming",cluster="orders",consumergroup="stuck",topic="orders.v1"}', values: '90000x40'}
      - {series: 'kafka_consumergroup_members{namespace="streaming",cluster="orders",consumergroup="stuck"}', values: '2x40'}
      # A worker runs a long change.
      - {series: 'kafka_consumergroup_lag_max_seconds{namespace="gitopskafka",cluster="gitopskafka-events",consumergroup="gitopskafka-worker",topic="gitopskafka.events"}', values: '0+60x40'}
    alert_rule_test:
      - {eval_time: 14m, alertname: KafkaConsumerLagHigh, exp_alerts: []}
      - eval_time: 31m
        alertname: KafkaConsumerLagHigh
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, consumergroup: billing, topic: orders.v1}
            exp_annotations:
              summary: Group billing of KafkaCluster streaming/orders is 31m 0s behind in topic orders.v1
              description: Check that the consumers are running. If all partitions lag, add consumers. If one partition lags, check for a hot key or a record that keeps failing.
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, consumergroup: stuck, topic: orders.v1}
            exp_annotations:
              summary: Group stuck of KafkaCluster streaming/orders is 1d 1h 0m 0s behind in topic orders.v1
              description: Check that the consumers are running. If all partitions lag, add consumers. If one partition lags, check for a hot key or a record that keeps failing.

  - name: A group fires in the last fifth of the retention, and after that only if it has members
    interval: 1m
    input_series:
      - {series: 'kafka_consumergroup_lag_max_seconds{namespace="streaming",cluster="orders",consumergroup="stopped",topic="clicks"}', values: '2400+60x20 3600x20'}
      - {series: 'kafka_consumergroup_retention_margin_seconds{namespace="streaming",cluster="orders",consumergroup="stopped",topic="clicks"}', values: '1200-60x20 0x20'}
      - {series: 'kafka_consumergroup_members{namespace="streaming",cluster="orders",consumergroup="stopped"}', values: '0x40'}
      - {series: 'kafka_consumergroup_lag_max_seconds{namespace="streaming",cluster="orders",consumergroup="slow",topic="clicks"}', values: '10x20 3600x20'}
      - {series: 'kafka_consumergroup_retention_margin_seconds{namespace="streaming",cluster="orders",consumergroup="slow",topic="clicks"}', values: '3590x20 0x20'}
      - {series: 'kafka_consumergroup_members{namespace="streaming",cluster="orders",consumergroup="slow"}', values: '1x40'}
    alert_rule_test:
      - {eval_time: 13m, alertname: KafkaConsumerNearRetention, exp_alerts: []}
      - eval_time: 14m
        alertname: KafkaConsumerNearRetention
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, consumergroup: stopped, topic: clicks}
            exp_annotations:
              summary: Retention deletes unread records of group stopped in topic clicks of KafkaCluster streaming/orders in 6m 0s
              description: Raise retention.ms of the topic until the group has caught up. If the group is no longer used, delete it.
      - eval_time: 30m
        alertname: KafkaConsumerNearRetention
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, consumergroup: slow, topic: clicks}
            exp_annotations:
              summary: Retention deletes unread records of group slow in topic clicks of KafkaCluster streaming/orders in 0s
              description: Raise retention.ms of the topic until the group has caught up. If the group is no longer used, delete it.

  - name: Failed polls and dropped totals fire, but dropped partitions do not
    interval: 1m
    input_series:
      - {series: 'gitopskafka_lag_up{namespace="streaming",cluster="failing"}', values: '0x40'}
      - {series: 'gitopskafka_lag_up{namespace="streaming",cluster="full"}', values: '1x40'}
      - {series: 'gitopskafka_lag_groups{namespace="streaming",cluster="full",state="dropped"}', values: '12x40'}
      - {series: 'gitopskafka_lag_up{namespace="streaming",cluster="large"}', values: '1x40'}
      - {series: 'gitopskafka_lag_groups{namespace="streaming",cluster="large",state="all"}', values: '900x40'}
      - {series: 'gitopskafka_lag_groups{namespace="streaming",cluster="large",state="dropped"}', values: '0x40'}
      - {series: 'gitopskafka_lag_series{namespace="streaming",cluster="large",state="dropped"}', values: '5000x40'}
    alert_rule_test:
      - {eval_time: 29m, alertname: KafkaConsumerLagIncomplete, exp_alerts: []}
      - eval_time: 30m
        alertname: KafkaConsumerLagIncomplete
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: failing}
            exp_annotations:
              summary: The lag of some consumer groups of KafkaCluster streaming/failing is not exported
              description: Lag alerts cannot fire for these groups. If gitopskafka_lag_groups counts dropped groups, raise spec.monitoring.consumerLag.maxSeries. Otherwise, check the PartitionsHealthy condition and the worker log.
          - exp_labels: {severity: warning, namespace: streaming, cluster: full}
            exp_annotations:
              summary: The lag of some consumer groups of KafkaCluster streaming/full is not exported
              description: Lag alerts cannot fire for these groups. If gitopskafka_lag_groups counts dropped groups, raise spec.monitoring.consumerLag.maxSeries. Otherwise, check the PartitionsHealthy condition and the worker log.
