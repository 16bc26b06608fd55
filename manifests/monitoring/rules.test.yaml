# Run these tests with: promtool test rules rules.test.yaml
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: Two workers report a cluster that loses brokers one by one, and a healthy cluster with the same name
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_partitions{instance="worker-0",namespace="streaming",cluster="orders",state="offline"}', values: '0x9 3x30'}
      - {series: 'gitopskafka_cluster_partitions{instance="worker-1",namespace="streaming",cluster="orders",state="offline"}', values: '0x9 3x30'}
      - {series: 'gitopskafka_cluster_partitions{instance="worker-0",namespace="streaming",cluster="orders",state="under_min_isr"}', values: '0x4 5x35'}
      - {series: 'gitopskafka_cluster_partitions{instance="worker-0",namespace="streaming",cluster="orders",state="under_replicated"}', values: '7x40'}
      - {series: 'gitopskafka_cluster_nodes{instance="worker-0",namespace="streaming",cluster="orders",state="unready"}', values: '1x40'}
      - {series: 'gitopskafka_cluster_partitions{instance="worker-0",namespace="billing",cluster="orders",state="offline"}', values: '0x40'}
      - {series: 'gitopskafka_cluster_partitions{instance="worker-0",namespace="billing",cluster="orders",state="under_min_isr"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 11m, alertname: KafkaPartitionsOffline, exp_alerts: []}
      - eval_time: 12m
        alertname: KafkaPartitionsOffline
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: 3 partitions of KafkaCluster streaming/orders have no leader
              description: Clients cannot read from or write to these partitions. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      - eval_time: 7m
        alertname: KafkaPartitionsUnderMinimumInSync
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: 5 partitions of KafkaCluster streaming/orders reject writes with acks=all
              description: These partitions have fewer in-sync replicas than min.insync.replicas. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      - {eval_time: 29m, alertname: KafkaReplicasMissing, exp_alerts: []}
      - eval_time: 30m
        alertname: KafkaReplicasMissing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: 7 partitions of KafkaCluster streaming/orders are under-replicated
              description: Another broker failure could make these partitions unavailable. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      - eval_time: 30m
        alertname: KafkaNodesNotReady
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: 1 nodes of KafkaCluster streaming/orders are not ready
              description: The Ready condition shows what the nodes are waiting for.

  - name: A mirror has a gap until it is accepted, and another has none
    interval: 1m
    input_series:
      - {series: 'gitopskafka_mirror_gaps{namespace="streaming",mirror="legacy"}', values: '0x4 1x89 0x10'}
      - {series: 'gitopskafka_mirror_gaps{namespace="streaming",mirror="standby"}', values: '0x100'}
    alert_rule_test:
      - {eval_time: 4m, alertname: KafkaMirrorGaps, exp_alerts: []}
      - eval_time: 94m
        alertname: KafkaMirrorGaps
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, mirror: legacy}
            exp_annotations:
              summary: KafkaMirror streaming/legacy may lack records in its target
              description: The field status.gaps lists the offsets. Do not move producers to the target until you have restored the records or accepted the gaps.
      - {eval_time: 95m, alertname: KafkaMirrorGaps, exp_alerts: []}

  - name: All brokers of one cluster are unreachable, and a new cluster is still starting
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_partitions{namespace="streaming",cluster="orders",state="all"}', values: '40x9 stale'}
      - {series: 'gitopskafka_cluster_condition{namespace="streaming",cluster="orders",condition="PartitionsHealthy",status="Unknown"}', values: '0x9 1x60'}
      - {series: 'gitopskafka_cluster_condition{namespace="streaming",cluster="preview",condition="PartitionsHealthy",status="Unknown"}', values: '1x70'}
    alert_rule_test:
      - {eval_time: 12m, alertname: KafkaUnreachable, exp_alerts: []}
      - eval_time: 60m
        alertname: KafkaUnreachable
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: No broker of KafkaCluster streaming/orders is responding
              description: No broker is ready, or the worker cannot reach the brokers. Check the Ready and PartitionsHealthy conditions.

  - name: The controllers go through a rolling restart, and one is lost later
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_condition{namespace="streaming",cluster="orders",condition="QuorumHealthy",status="False"}', values: '0x4 1x3 0x9 1x20'}
    alert_rule_test:
      - {eval_time: 8m, alertname: KafkaQuorumUnhealthy, exp_alerts: []}
      - eval_time: 30m
        alertname: KafkaQuorumUnhealthy
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: The metadata quorum of KafkaCluster streaming/orders has no majority or cannot tolerate the loss of another voter
              description: Without a majority, Kafka cannot elect partition leaders or change topics and configuration. The QuorumHealthy condition lists the missing voters.

  - name: A disk will be full within hours
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_disk_until_full_seconds{namespace="streaming",cluster="orders",node="orders-brokers-1"}', values: '7200x20'}
      - {series: 'gitopskafka_cluster_disk_until_full_seconds{namespace="streaming",cluster="orders",node="orders-brokers-2"}', values: '86400x20'}
    alert_rule_test:
      - {eval_time: 14m, alertname: KafkaDiskFillingUp, exp_alerts: []}
      - eval_time: 15m
        alertname: KafkaDiskFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, node: orders-brokers-1}
            exp_annotations:
              summary: A disk of streaming/orders-brokers-1 will be full in 2h 0m 0s
              description: The forecast uses the rate of the last hour. Raise size or growth.maxSize of the volume in KafkaCluster orders, or reduce the retention of large topics.

  - name: Automatic actions are not started
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_automatic_action{namespace="streaming",cluster="orders",feature="SelfHealing",state="Waiting"}', values: '1x20'}
      - {series: 'gitopskafka_cluster_automatic_action{namespace="streaming",cluster="clicks",feature="SelfHealing",state="Pending"}', values: '1x20'}
      - {series: 'gitopskafka_cluster_automatic_action{namespace="streaming",cluster="orders",feature="Rebalancing",state="Recommended"}', values: '1x1440'}
    alert_rule_test:
      - {eval_time: 14m, alertname: KafkaRepairNotStarted, exp_alerts: []}
      - eval_time: 15m
        alertname: KafkaRepairNotStarted
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, feature: SelfHealing}
            exp_annotations:
              summary: An action of SelfHealing in KafkaCluster streaming/orders is waiting or only recommended
              description: Run gitopskafka status kafkacluster/orders -n streaming to see the action, its reason and the remedy.
      - {eval_time: 23h, alertname: KafkaRebalanceNotStarted, exp_alerts: []}
      - eval_time: 24h
        alertname: KafkaRebalanceNotStarted
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: A rebalance of KafkaCluster streaming/orders is waiting or only recommended
              description: Run gitopskafka status kafkacluster/orders -n streaming to see its reason and the remedy.

  - name: A disk fills up, and a certificate is not renewed
    interval: 1m
    input_series:
      - {series: 'gitopskafka_cluster_disk_used_ratio{namespace="streaming",cluster="orders",node="orders-brokers-1"}', values: '0.85x9 0.93x30'}
      - {series: 'gitopskafka_cluster_disk_used_ratio{namespace="streaming",cluster="orders",node="orders-brokers-2"}', values: '0.4x40'}
      - {series: 'gitopskafka_cluster_condition{namespace="streaming",cluster="orders",condition="CertificatesHealthy",status="False"}', values: '1x40'}
      - {series: 'gitopskafka_cluster_condition{namespace="streaming",cluster="orders",condition="DiskHealthy",status="False"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 14m, alertname: KafkaDiskFull, exp_alerts: []}
      - eval_time: 15m
        alertname: KafkaDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders, node: orders-brokers-1}
            exp_annotations:
              summary: The disk of streaming/orders-brokers-1 is 93% full
              description: A broker shuts down when its disk is full. Expand the volumes of KafkaCluster orders (spec.brokers.storage), or reduce the retention of large topics.
      - eval_time: 15m
        alertname: KafkaNeedsCare
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, condition: CertificatesHealthy}
            exp_annotations:
              summary: CertificatesHealthy of KafkaCluster streaming/orders is False
              description: Follow the message of the condition to prevent an outage.

  - name: Two workers report topics that stay unready, a temporarily unready user, and a cluster in a rolling restart
    interval: 1m
    input_series:
      - {series: 'gitopskafka_resources{instance="worker-0",kind="KafkaTopic",ready="false"}', values: '2x40'}
      - {series: 'gitopskafka_resources{instance="worker-1",kind="KafkaTopic",ready="false"}', values: '2x40'}
      - {series: 'gitopskafka_resources{instance="worker-0",kind="KafkaTopic",ready="true"}', values: '50x40'}
      - {series: 'gitopskafka_resources{instance="worker-0",kind="KafkaUser",ready="false"}', values: '1x20 0x20'}
      - {series: 'gitopskafka_resources{instance="worker-0",kind="KafkaCluster",ready="unknown"}', values: '1x40'}
    alert_rule_test:
      - {eval_time: 29m, alertname: GitOpsKafkaResourcesNotReady, exp_alerts: []}
      - eval_time: 30m
        alertname: GitOpsKafkaResourcesNotReady
        exp_alerts:
          - exp_labels: {severity: warning, kind: KafkaTopic}
            exp_annotations:
              summary: 2 resources of kind KafkaTopic are not ready
              description: Kafka or Kubernetes rejected these resources, or a dependency is missing. List them with "gitopskafka get -A", and check the Ready condition of each.

  - name: The topics of a namespace are deleted and later recovered, and a deleted user is recreated promptly
    interval: 1m
    input_series:
      - {series: 'gitopskafka_source_missing_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="streaming",kind="KafkaTopic",reason="ResourceDeleted"}', values: '_x5 12x19 stale'}
      - {series: 'gitopskafka_source_missing_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="payments",kind="KafkaUser",reason="ResourceDeleted"}', values: '_x6 1 stale'}
    alert_rule_test:
      - {eval_time: 6m, alertname: GitOpsKafkaResourcesDeleted, exp_alerts: []}
      - eval_time: 7m
        alertname: GitOpsKafkaResourcesDeleted
        exp_alerts:
          - exp_labels: {severity: critical, namespace: gitopskafka, source: platform, resource_namespace: streaming, kind: KafkaTopic}
            exp_annotations:
              summary: 12 resources of kind KafkaTopic in namespace streaming were deleted outside Git
              description: Git still declares these resources, and they could not be recreated. Run "gitopskafka status -A". If their namespace was deleted, follow "gitopskafka docs guides/restore.md#disaster-recovery" before you create it again.
      - {eval_time: 22m, alertname: GitOpsKafkaResourcesNotCreated, exp_alerts: []}
      - {eval_time: 25m, alertname: GitOpsKafkaResourcesDeleted, exp_alerts: []}

  - name: Topics are denied or blocked, and a suspended source has a new user
    interval: 1m
    input_series:
      - {series: 'gitopskafka_source_missing_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="streaming",kind="KafkaTopic",reason="ResourceNotCreated"}', values: '2x30'}
      - {series: 'gitopskafka_source_missing_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="streaming",kind="KafkaTopic",reason="DeclaredTwice"}', values: '1x30'}
      - {series: 'gitopskafka_source_missing_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="payments",kind="KafkaUser",reason="Paused"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 14m, alertname: GitOpsKafkaResourcesNotCreated, exp_alerts: []}
      - eval_time: 15m
        alertname: GitOpsKafkaResourcesNotCreated
        exp_alerts:
          - exp_labels: {severity: warning, namespace: gitopskafka, source: platform, resource_namespace: streaming, kind: KafkaTopic}
            exp_annotations:
              summary: 3 resources of kind KafkaTopic in namespace streaming are declared in Git but were not created
              description: Their creation is blocked, was denied, or their namespace does not exist. Run "gitopskafka status -A" for the names and the remedy.
      - {eval_time: 15m, alertname: GitOpsKafkaResourcesDeleted, exp_alerts: []}

  - name: One cluster stays terminating, and another one is in a long rolling restart
    interval: 1m
    input_series:
      - {series: 'gitopskafka_source_unready_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="streaming",kind="KafkaCluster",state="terminating"}', values: '1x30'}
      - {series: 'gitopskafka_source_unready_resources{instance="reconciler-0",namespace="gitopskafka",source="platform",resource_namespace="payments",kind="KafkaCluster",state="progressing"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 14m, alertname: GitOpsKafkaResourcesStuck, exp_alerts: []}
      - eval_time: 15m
        alertname: GitOpsKafkaResourcesStuck
        exp_alerts:
          - exp_labels: {severity: warning, namespace: gitopskafka, source: platform, resource_namespace: streaming, kind: KafkaCluster, state: terminating}
            exp_annotations:
              summary: 1 resources of kind KafkaCluster in namespace streaming have the state terminating
              description: These resources are stuck in their deletion, or their state is unknown because their cluster is unreachable or no worker reports it. Run "gitopskafka status -A".

  - name: No alert fires for a healthy installation without clusters
    interval: 1m
    input_series:
      - {series: 'gitopskafka_loop_failures_total{loop="HealthLoop"}', values: '0x60'}
      - {series: 'gitopskafka_loop_failures_total{loop="ReconcileLoop"}', values: '0x60'}
      - {series: 'gitopskafka_bus_pending{instance="worker-0"}', values: '0 4 0 0 2 0x60'}
      - {series: 'gitopskafka_source_ready{namespace="gitopskafka",source="platform"}', values: '0 0 1x60'}
      - {series: 'gitopskafka_resources{kind="KafkaTopic",ready="false"}', values: '0 1 1 0x60'}
      - {series: 'gitopskafka_webhook_certificate_expiry_seconds', values: '864000x60'}
      - {series: 'gitopskafka_webhook_certificate_trusted', values: '1x60'}
      - {series: 'gitopskafka_webhook_events_dropped_total', values: '0x60'}
      - {series: 'gitopskafka_webhook_overloaded_total', values: '0x60'}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 50m, exp_samples: []}

  - name: No process is running
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="GitOpsKafkaWorkerGone",severity="critical"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaReconcilerGone",severity="warning"}', value: 1}

  - name: The worker is down, and the other processes are unhealthy
    interval: 1m
    input_series:
      - {series: 'gitopskafka_loop_failures_total{loop="HealthLoop"}', values: '0x9 stale'}
      - {series: 'gitopskafka_loop_failures_total{loop="ReconcileLoop"}', values: '0x15 1x60'}
      - {series: 'gitopskafka_bus_pending{instance="reconciler-0"}', values: '12x60'}
      - {series: 'gitopskafka_source_ready{namespace="payments",source="payments"}', values: '0x60'}
      - {series: 'gitopskafka_webhook_certificate_expiry_seconds', values: '864000x60'}
      - {series: 'gitopskafka_webhook_certificate_trusted', values: '0x60'}
      - {series: 'gitopskafka_webhook_events_dropped_total', values: '0x15 80x60'}
      - {series: 'gitopskafka_webhook_overloaded_total', values: '0x15 3x60'}
    promql_expr_test:
      - expr: count by (alertname, severity, loop, namespace, source) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="GitOpsKafkaWorkerGone",severity="critical",loop="HealthLoop"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaLoopFails",severity="warning",loop="ReconcileLoop"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaEventsPending",severity="warning"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaSourceNotReady",severity="warning",namespace="payments",source="payments"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaWebhookCertificate",severity="warning"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaVerdictsDropped",severity="warning"}', value: 1}
          - {labels: '{alertname="GitOpsKafkaWebhookOverloaded",severity="warning"}', value: 1}
      - {expr: 'ALERTS{alertname="GitOpsKafkaReconcilerGone"}', eval_time: 25m, exp_samples: []}
      # The alert has resolved, because the loop has not failed again.
      - {expr: 'ALERTS{alertname="GitOpsKafkaLoopFails"}', eval_time: 40m, exp_samples: []}
  - name: One backup that stops, one that restarts with old gaps, one without a checkpoint yet, and a failed restore
    interval: 1m
    input_series:
      - {series: 'gitopskafka_backup_last_recoverable_timestamp_seconds{namespace="streaming",pod="orders-backup-0"}', values: '60x120'}
      - {series: 'gitopskafka_backup_last_recoverable_timestamp_seconds{namespace="streaming",pod="payments-backup-0"}', values: '0+60x120'}
      - {series: 'gitopskafka_backup_last_recoverable_timestamp_seconds{namespace="streaming",pod="new-backup-0"}', values: '0x120'}
      - {series: 'gitopskafka_backup_interval_seconds{namespace="streaming",pod="orders-backup-0"}', values: '60x120'}
      - {series: 'gitopskafka_backup_interval_seconds{namespace="streaming",pod="payments-backup-0"}', values: '60x120'}
      - {series: 'gitopskafka_backup_interval_seconds{namespace="streaming",pod="new-backup-0"}', values: '60x120'}
      - {series: 'gitopskafka_backup_failing{namespace="streaming",pod="orders-backup-0"}', values: '1x120'}
      - {series: 'gitopskafka_backup_failing{namespace="streaming",pod="payments-backup-0"}', values: '0x120'}
      - {series: 'gitopskafka_backup_stalled_partitions{namespace="streaming",pod="orders-backup-0"}', values: '2x120'}
      - {series: 'gitopskafka_backup_unavailable_partitions{namespace="streaming",pod="orders-backup-0"}', values: '1x120'}
      - {series: 'gitopskafka_backup_gaps{namespace="streaming",pod="orders-backup-0"}', values: '0x9 2x110'}
      - {series: 'gitopskafka_backup_gaps{namespace="streaming",pod="payments-backup-0"}', values: '0 5x119'}
      - {series: 'gitopskafka_backup_defects{namespace="streaming",pod="orders-backup-0"}', values: '0x9 1 0x109'}
      - {series: 'gitopskafka_backup_last_defect_timestamp_seconds{namespace="streaming",pod="orders-backup-0"}', values: '_x10 600x110'}
      - {series: 'gitopskafka_backup_drill_succeeded{namespace="streaming",pod="orders-backup-0"}', values: '1x9 0x110'}
      - {series: 'gitopskafka_backup_drill_succeeded{namespace="streaming",pod="payments-backup-0"}', values: '1x120'}
      - {series: 'gitopskafka_restore_failing{namespace="streaming",pod="undo-restore-0"}', values: '1x120'}
    alert_rule_test:
      - {eval_time: 13m, alertname: KafkaBackupOverdue, exp_alerts: []}
      - eval_time: 14m
        alertname: KafkaBackupOverdue
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The backup in pod streaming/orders-backup-0 has no recent checkpoint
              description: Records since the last checkpoint cannot be restored. The conditions of the KafkaBackup show the cause and the remedy.
      - {eval_time: 14m, alertname: KafkaBackupFailing, exp_alerts: []}
      - eval_time: 15m
        alertname: KafkaBackupFailing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The backup in pod streaming/orders-backup-0 keeps failing
              description: The Ready condition of the KafkaBackup shows the cause and the remedy.
      - {eval_time: 29m, alertname: KafkaBackupPartitionsBehind, exp_alerts: []}
      - eval_time: 30m
        alertname: KafkaBackupPartitionsBehind
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The backup in pod streaming/orders-backup-0 does not advance in 3 partitions
              description: These partitions have an open transaction or no leader. The RecoveryPointHealthy condition of the KafkaBackup names one of them.
      - {eval_time: 9m, alertname: KafkaBackupGaps, exp_alerts: []}
      - eval_time: 10m
        alertname: KafkaBackupGaps
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The backup in pod streaming/orders-backup-0 has new gaps
              description: Kafka deleted records before they were copied. The field status.gaps of the KafkaBackup lists them. Raise the retention of those topics, shorten the interval or add shards.
      - {eval_time: 9m, alertname: KafkaBackupDefects, exp_alerts: []}
      - eval_time: 30m
        alertname: KafkaBackupDefects
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The backup in pod streaming/orders-backup-0 has found missing or damaged records
              description: The log of the pod names the offsets. The field status.defects of the KafkaBackup lists those that are not repaired yet. Keep their records in Kafka, and check the store.
      - {eval_time: 75m, alertname: KafkaBackupDefects, exp_alerts: []}
      - {eval_time: 9m, alertname: KafkaBackupDrillFailed, exp_alerts: []}
      - eval_time: 10m
        alertname: KafkaBackupDrillFailed
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, pod: orders-backup-0}
            exp_annotations:
              summary: The last drill of the backup in pod streaming/orders-backup-0 failed
              description: The backup may not be restorable. The DrillHealthy condition of the KafkaBackup shows the cause.
      - {eval_time: 4m, alertname: KafkaRestoreFailing, exp_alerts: []}
      - eval_time: 5m
        alertname: KafkaRestoreFailing
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, pod: undo-restore-0}
            exp_annotations:
              summary: The restore in pod streaming/undo-restore-0 does not proceed
              description: Clients may be unable to use its topics. The Ready condition of the KafkaRestore shows the cause and the remedy.
      - {eval_time: 75m, alertname: KafkaBackupGaps, exp_alerts: []}

  - name: An outage pages across a handover and ends with the short window, and a brief spike does not page
    interval: 1m
    input_series:
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",instance="worker-0",window="5m",objective="availability"}', values: '0x9 200x1 stale'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",instance="worker-0",window="1h",objective="availability"}', values: '0x9 20x1 stale'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",instance="worker-1",window="5m",objective="availability"}', values: '_x12 200x7 0x20'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",instance="worker-1",window="1h",objective="availability"}', values: '_x12 20x28'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="payments",window="5m",objective="availability"}', values: '50x40'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="payments",window="1h",objective="availability"}', values: '4x40'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="payments",window="1h",objective="latency"}', values: '20x40'}
    alert_rule_test:
      - {eval_time: 11m, alertname: KafkaErrorBudgetBurn, exp_alerts: []}
      - eval_time: 12m
        alertname: KafkaErrorBudgetBurn
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders, objective: availability}
            exp_annotations:
              summary: KafkaCluster streaming/orders burns its availability error budget too fast
              description: Canary probes fail or are slow, so clients are probably affected too. Check the health conditions of the cluster and its last change.
      - {eval_time: 20m, alertname: KafkaErrorBudgetBurn, exp_alerts: []}

  - name: Slow probes page after hours, warn after days and use up the budget
    interval: 1m
    input_series:
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",window="30m",objective="latency"}', values: '7x90'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",window="6h",objective="latency"}', values: '5x9 7x80'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="orders",window="3d",objective="latency"}', values: '0.9x19 1.1x70'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="payments",window="3d",objective="latency"}', values: '2x90'}
      - {series: 'gitopskafka_sla_burn_rate{namespace="streaming",cluster="payments",window="6h",objective="latency"}', values: '0x90'}
      - {series: 'gitopskafka_sla_error_budget_remaining_ratio{namespace="streaming",cluster="orders",objective="latency"}', values: '0.01x29 -0.01x60'}
    alert_rule_test:
      - {eval_time: 11m, alertname: KafkaErrorBudgetBurn, exp_alerts: []}
      - eval_time: 12m
        alertname: KafkaErrorBudgetBurn
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders, objective: latency}
            exp_annotations:
              summary: KafkaCluster streaming/orders burns its latency error budget too fast
              description: Canary probes fail or are slow, so clients are probably affected too. Check the health conditions of the cluster and its last change.
      - {eval_time: 79m, alertname: KafkaErrorBudgetSlowBurn, exp_alerts: []}
      - eval_time: 80m
        alertname: KafkaErrorBudgetSlowBurn
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, objective: latency}
            exp_annotations:
              summary: KafkaCluster streaming/orders will miss its latency objective at the current rate
              description: Canary probes have failed or been slow too often for days. Look for an overloaded broker, a slow disk or repeated restarts.
      - {eval_time: 34m, alertname: KafkaErrorBudgetExhausted, exp_alerts: []}
      - eval_time: 35m
        alertname: KafkaErrorBudgetExhausted
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders, objective: latency}
            exp_annotations:
              summary: KafkaCluster streaming/orders has used up its latency error budget
              description: The objective is missed for its window. Postpone risky changes until the budget has recovered.

  - name: The canary loses records and then stops, and a change stays paused
    interval: 1m
    input_series:
      - {series: 'gitopskafka_sla_recent_lost_records{namespace="streaming",cluster="orders"}', values: '0x4 3x30'}
      - {series: 'gitopskafka_sla_recent_probes{namespace="streaming",cluster="orders"}', values: '900x9 0x25'}
      - {series: 'gitopskafka_sla_change_paused{namespace="streaming",cluster="orders"}', values: '1x1 0x2 1x30'}
    alert_rule_test:
      - {eval_time: 4m, alertname: KafkaCanaryRecordsLost, exp_alerts: []}
      - eval_time: 5m
        alertname: KafkaCanaryRecordsLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: KafkaCluster streaming/orders lost 3 acknowledged canary records in the last hour
              description: Other topics may have lost records too. Check for unclean leader elections and lost volumes.
      - {eval_time: 24m, alertname: KafkaCanaryNoData, exp_alerts: []}
      - eval_time: 25m
        alertname: KafkaCanaryNoData
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: The canary of KafkaCluster streaming/orders completes no probes
              description: The service level is unknown, so no burn-rate alert can fire and no change pauses. Check the Ready condition and the worker log.
      - {eval_time: 19m, alertname: KafkaChangePaused, exp_alerts: []}
      - eval_time: 20m
        alertname: KafkaChangePaused
        exp_alerts:
          - exp_labels: {severity: warning, namespace: streaming, cluster: orders}
            exp_annotations:
              summary: A rolling restart or rebalance of KafkaCluster streaming/orders is paused
              description: An error budget burns too fast, and the Reconciling condition shows which. Fix the cause, revert the commit, or set spec.monitoring.objectives.pauseChanges to false.
  - name: only lasting status rejections fire
    interval: 1m
    input_series:
      - {series: 'gitopskafka_kubernetes_status_rejections_total{kind="KafkaTopic"}', values: '1+1x30'}
      - {series: 'gitopskafka_kubernetes_status_rejections_total{kind="KafkaUser"}', values: '1 2x30'}
    alert_rule_test:
      - {eval_time: 14m, alertname: GitOpsKafkaStatusRejected, exp_alerts: []}
      - eval_time: 20m
        alertname: GitOpsKafkaStatusRejected
        exp_alerts:
          - exp_labels: {severity: warning, kind: KafkaTopic}
            exp_annotations:
              summary: The API server rejects status updates of KafkaTopic resources
              description: Their status is outdated. The Kubernetes events with the reason StatusRejected show the cause.
