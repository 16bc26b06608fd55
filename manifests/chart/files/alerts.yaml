# Generated from manifests/monitoring/rules.yaml. Do not edit.
# Prometheus alerting rules for the metrics of the worker, the reconciler and the webhook. To load them, see
# docs/guides/monitoring.md. Critical alerts should page the on-call engineer. Warnings can wait until working hours.
# Every worker exports the health of every cluster, so the expressions aggregate by cluster.
# To test a change, run: promtool test rules *.test.yaml
groups:
  - name: gitopskafka-clusters
    rules:
      # The delay covers a broker restart, during which a topic with a single replica has no leader.
      - alert: KafkaPartitionsOffline
        expr: max by (namespace, cluster) (gitopskafka_cluster_partitions{state="offline"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} have no leader'
          description: Clients cannot read from or write to these partitions. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      - alert: KafkaPartitionsUnderMinimumInSync
        expr: max by (namespace, cluster) (gitopskafka_cluster_partitions{state="under_min_isr"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} reject writes with acks=all'
          description: These partitions have fewer in-sync replicas than min.insync.replicas. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      # An unreachable cluster has no partition metrics, so the alerts above cannot fire. The second condition excludes
      # a new cluster that is still starting and has never reported partitions.
      - alert: KafkaUnreachable
        expr: |
          max by (namespace, cluster) (gitopskafka_cluster_condition{condition="PartitionsHealthy",status="Unknown"}) == 1
          and max by (namespace, cluster) (last_over_time(gitopskafka_cluster_partitions{state="all"}[1d]))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: No broker of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is responding
          description: No broker is ready, or the worker cannot reach the brokers. Check the Ready and PartitionsHealthy conditions.
      # The delay is longer than a rolling restart of the controllers.
      - alert: KafkaQuorumUnhealthy
        expr: max by (namespace, cluster) (gitopskafka_cluster_condition{condition="QuorumHealthy",status="False"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The metadata quorum of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} has no majority or cannot tolerate the loss of another voter
          description: Without a majority, Kafka cannot elect partition leaders or change topics and configuration. The QuorumHealthy condition lists the missing voters.
      - alert: KafkaDiskFull
        expr: max by (namespace, cluster, node) (gitopskafka_cluster_disk_used_ratio) > 0.9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.namespace }}/{{ $labels.node }} is {{ $value | humanizePercentage }} full
          description: A broker shuts down when its disk is full. Expand the volumes of KafkaCluster {{ $labels.cluster }} (spec.brokers.storage), or reduce the retention of large topics.
      - alert: KafkaDiskFillingUp
        expr: min by (namespace, cluster, node) (gitopskafka_cluster_disk_until_full_seconds) < 4 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A disk of {{ $labels.namespace }}/{{ $labels.node }} will be full in {{ $value | humanizeDuration }}
          description: The forecast uses the rate of the last hour. Raise size or growth.maxSize of the volume in KafkaCluster {{ $labels.cluster }}, or reduce the retention of large topics.
      - alert: KafkaRepairNotStarted
        expr: max by (namespace, cluster, feature) (gitopskafka_cluster_automatic_action{feature!="Rebalancing",state=~"Waiting|Recommended"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: An action of {{ $labels.feature }} in KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is waiting or only recommended
          description: Run gitopskafka status kafkacluster/{{ $labels.cluster }} -n {{ $labels.namespace }} to see the action, its reason and the remedy.
      # A rebalance is not urgent, and it may wait for a maintenance window.
      - alert: KafkaRebalanceNotStarted
        expr: max by (namespace, cluster) (gitopskafka_cluster_automatic_action{feature="Rebalancing",state=~"Waiting|Recommended"}) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: A rebalance of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is waiting or only recommended
          description: Run gitopskafka status kafkacluster/{{ $labels.cluster }} -n {{ $labels.namespace }} to see its reason and the remedy.
      - alert: KafkaReplicasMissing
        expr: max by (namespace, cluster) (gitopskafka_cluster_partitions{state="under_replicated"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} partitions of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} are under-replicated'
          description: Another broker failure could make these partitions unavailable. The PartitionsHealthy condition lists the partitions, and status.nodes shows which brokers are down.
      - alert: KafkaNodesNotReady
        expr: max by (namespace, cluster) (gitopskafka_cluster_nodes{state="unready"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} nodes of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} are not ready'
          description: The Ready condition shows what the nodes are waiting for.
      - alert: KafkaNeedsCare
        expr: max by (namespace, cluster, condition) (gitopskafka_cluster_condition{condition=~"DiskHealthy|CertificatesHealthy|ConfigurationHealthy",status="False"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.condition }} of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is False'
          description: Follow the message of the condition to prevent an outage.

  # The worker computes the burn rates from the stored results of the canary. The long window shows that a burn is
  # significant, and the short window ends the alert soon after the fault. See docs/guides/monitoring.md#service-levels.
  - name: gitopskafka-service-levels
    rules:
      - alert: KafkaErrorBudgetBurn
        expr: |
          (
            max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="1h"}) > 14.4
            and max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="5m"}) > 14.4
          ) or (
            max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="6h"}) > 6
            and max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="30m"}) > 6
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} burns its {{ $labels.objective }} error budget too fast
          description: Canary probes fail or are slow, so clients are probably affected too. Check the health conditions of the cluster and its last change.
      - alert: KafkaErrorBudgetSlowBurn
        expr: |
          max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="3d"}) > 1
          and max by (namespace, cluster, objective) (gitopskafka_sla_burn_rate{window="6h"}) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} will miss its {{ $labels.objective }} objective at the current rate
          description: Canary probes have failed or been slow too often for days. Look for an overloaded broker, a slow disk or repeated restarts.
      - alert: KafkaErrorBudgetExhausted
        expr: min by (namespace, cluster, objective) (gitopskafka_sla_error_budget_remaining_ratio) <= 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} has used up its {{ $labels.objective }} error budget
          description: The objective is missed for its window. Postpone risky changes until the budget has recovered.
      - alert: KafkaCanaryRecordsLost
        expr: max by (namespace, cluster) (gitopskafka_sla_recent_lost_records) > 0
        labels: {severity: critical}
        annotations:
          summary: KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} lost {{ $value }} acknowledged canary records in the last hour
          description: Other topics may have lost records too. Check for unclean leader elections and lost volumes.
      - alert: KafkaCanaryNoData
        expr: max by (namespace, cluster) (gitopskafka_sla_recent_probes) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The canary of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} completes no probes
          description: The service level is unknown, so no burn-rate alert can fire and no change pauses. Check the Ready condition and the worker log.
      - alert: KafkaChangePaused
        expr: max by (namespace, cluster) (gitopskafka_sla_change_paused) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A rolling restart or rebalance of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is paused
          description: An error budget burns too fast, and the Reconciling condition shows which. Fix the cause, revert the commit, or set spec.monitoring.objectives.pauseChanges to false.

  # These alerts use the totals of each group and topic, which the series limit drops last.
  - name: gitopskafka-consumer-lag
    rules:
      # A group without members that is more than a day behind is probably abandoned.
      # The workers commit only the offset before their oldest unfinished change, so a long change looks like lag.
      - alert: KafkaConsumerLagHigh
        expr: |
          max by (namespace, cluster, consumergroup, topic) (kafka_consumergroup_lag_max_seconds{consumergroup!="gitopskafka-worker"}) > 900
          unless on (namespace, cluster, consumergroup, topic) (
            kafka_consumergroup_lag_max_seconds > 86400 and on (namespace, cluster, consumergroup) kafka_consumergroup_members == 0
          )
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Group {{ $labels.consumergroup }} of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is {{ $value | humanizeDuration }} behind in topic {{ $labels.topic }}
          description: Check that the consumers are running. If all partitions lag, add consumers. If one partition lags, check for a hot key or a record that keeps failing.
      # The margin and the lag add up to the retention. A group without members stops firing when it has been overtaken.
      - alert: KafkaConsumerNearRetention
        expr: |
          min by (namespace, cluster, consumergroup, topic) (kafka_consumergroup_retention_margin_seconds)
            < max by (namespace, cluster, consumergroup, topic) (kafka_consumergroup_lag_max_seconds) / 4
          unless on (namespace, cluster, consumergroup, topic) (
            kafka_consumergroup_retention_margin_seconds == 0 and on (namespace, cluster, consumergroup) kafka_consumergroup_members == 0
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Retention deletes unread records of group {{ $labels.consumergroup }} in topic {{ $labels.topic }} of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} in {{ $value | humanizeDuration }}
          description: Raise retention.ms of the topic until the group has caught up. If the group is no longer used, delete it.
      - alert: KafkaConsumerLagIncomplete
        expr: |
          max by (namespace, cluster) (gitopskafka_lag_up) == 0
          or max by (namespace, cluster) (gitopskafka_lag_groups{state=~"unknown|dropped"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The lag of some consumer groups of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is not exported
          description: Lag alerts cannot fire for these groups. If gitopskafka_lag_groups counts dropped groups, raise spec.monitoring.consumerLag.maxSeries. Otherwise, check the PartitionsHealthy condition and the worker log.

  - name: gitopskafka-mirrors
    rules:
      - alert: KafkaMirrorGaps
        expr: max by (namespace, mirror) (gitopskafka_mirror_gaps) > 0
        labels: {severity: critical}
        annotations:
          summary: KafkaMirror {{ $labels.namespace }}/{{ $labels.mirror }} may lack records in its target
          description: The field status.gaps lists the offsets. Do not move producers to the target until you have restored the records or accepted the gaps.

  # A backup whose pods do not run has no metrics. GitOpsKafkaResourcesNotReady reports it.
  - name: gitopskafka-backups
    rules:
      - alert: KafkaBackupOverdue
        expr: max by (namespace, pod) ((time() - (gitopskafka_backup_last_recoverable_timestamp_seconds > 0)) > (2 * gitopskafka_backup_interval_seconds + 300))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The backup in pod {{ $labels.namespace }}/{{ $labels.pod }} has no recent checkpoint
          description: Records since the last checkpoint cannot be restored. The conditions of the KafkaBackup show the cause and the remedy.
      - alert: KafkaBackupFailing
        expr: max by (namespace, pod) (gitopskafka_backup_failing) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The backup in pod {{ $labels.namespace }}/{{ $labels.pod }} keeps failing
          description: The Ready condition of the KafkaBackup shows the cause and the remedy.
      - alert: KafkaBackupPartitionsBehind
        expr: max by (namespace, pod) (gitopskafka_backup_stalled_partitions + gitopskafka_backup_unavailable_partitions) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The backup in pod {{ $labels.namespace }}/{{ $labels.pod }} does not advance in {{ $value }} partitions
          description: These partitions have an open transaction or no leader. The RecoveryPointHealthy condition of the KafkaBackup names one of them.
      # A pod reports no gaps until it has read the store, so those samples must not count as the earlier value.
      - alert: KafkaBackupGaps
        expr: max by (namespace, pod) (gitopskafka_backup_gaps) > max by (namespace, pod) (min_over_time((gitopskafka_backup_gaps and gitopskafka_backup_last_recoverable_timestamp_seconds > 0)[1h:1m]))
        labels: {severity: warning}
        annotations:
          summary: The backup in pod {{ $labels.namespace }}/{{ $labels.pod }} has new gaps
          description: Kafka deleted records before they were copied. The field status.gaps of the KafkaBackup lists them. Raise the retention of those topics, shorten the interval or add shards.
      # A repair can end between two scrapes, but earlier checkpoints keep the defect.
      - alert: KafkaBackupDefects
        expr: max by (namespace, pod) (gitopskafka_backup_defects) > 0 or time() - max by (namespace, pod) (gitopskafka_backup_last_defect_timestamp_seconds) < 3600
        labels: {severity: warning}
        annotations:
          summary: The backup in pod {{ $labels.namespace }}/{{ $labels.pod }} has found missing or damaged records
          description: The log of the pod names the offsets. The field status.defects of the KafkaBackup lists those that are not repaired yet. Keep their records in Kafka, and check the store.
      - alert: KafkaBackupDrillFailed
        expr: max by (namespace, pod) (gitopskafka_backup_drill_succeeded) == 0
        labels: {severity: warning}
        annotations:
          summary: The last drill of the backup in pod {{ $labels.namespace }}/{{ $labels.pod }} failed
          description: The backup may not be restorable. The DrillHealthy condition of the KafkaBackup shows the cause.
      - alert: KafkaRestoreFailing
        expr: max by (namespace, pod) (gitopskafka_restore_failing) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The restore in pod {{ $labels.namespace }}/{{ $labels.pod }} does not proceed
          description: Clients may be unable to use its topics. The Ready condition of the KafkaRestore shows the cause and the remedy.

  - name: gitopskafka
    rules:
      # Each loop exports its failure counter from startup, so a missing series means that the process is not running or
      # is not scraped.
      - alert: GitOpsKafkaWorkerGone
        expr: absent(gitopskafka_loop_failures_total{loop="HealthLoop"})
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: No GitOpsKafka worker is reporting metrics
          description: No worker is running, or Prometheus cannot scrape it. Without a worker, alerts for Kafka clusters cannot fire, nodes that wait for a worker do not start, and no changes are applied.
      - alert: GitOpsKafkaReconcilerGone
        expr: absent(gitopskafka_loop_failures_total{loop="ReconcileLoop"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: No GitOpsKafka reconciler is reporting metrics
          description: No reconciler is running, or Prometheus cannot scrape it. Without a reconciler, clusters keep running, but new commits and drift are not detected.
      - alert: GitOpsKafkaSourceNotReady
        expr: min by (namespace, source) (gitopskafka_source_ready) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: GitSource {{ $labels.namespace }}/{{ $labels.source }} is not ready
          description: The repository cannot be read, or its newest commit has errors. The last valid commit stays active. Check the status of the GitSource or the reconciler log.
      # A resource with a change in progress has ready="unknown". That state can last for hours, so it does not fire the
      # alert.
      - alert: GitOpsKafkaResourcesNotReady
        expr: max by (kind) (gitopskafka_resources{ready="false"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} resources of kind {{ $labels.kind }} are not ready'
          description: Kafka or Kubernetes rejected these resources, or a dependency is missing. List them with "gitopskafka get -A", and check the Ready condition of each.
      # A deleted cluster has no metrics of its own, so none of the alerts for clusters can fire.
      - alert: GitOpsKafkaResourcesDeleted
        expr: max by (namespace, source, resource_namespace, kind) (gitopskafka_source_missing_resources{reason="ResourceDeleted"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} resources of kind {{ $labels.kind }} in namespace {{ $labels.resource_namespace }} were deleted outside Git'
          description: Git still declares these resources, and they could not be recreated. Run "gitopskafka status -A". If their namespace was deleted, follow "gitopskafka docs guides/restore.md#disaster-recovery" before you create it again.
      # A suspended source creates nothing on purpose.
      - alert: GitOpsKafkaResourcesNotCreated
        expr: sum by (namespace, source, resource_namespace, kind) (max by (namespace, source, resource_namespace, kind, reason) (gitopskafka_source_missing_resources{reason!~"ResourceDeleted|Paused"})) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} resources of kind {{ $labels.kind }} in namespace {{ $labels.resource_namespace }} are declared in Git but were not created'
          description: Their creation is blocked, was denied, or their namespace does not exist. Run "gitopskafka status -A" for the names and the remedy.
      # GitOpsKafkaResourcesNotReady covers the state "failing".
      - alert: GitOpsKafkaResourcesStuck
        expr: max by (namespace, source, resource_namespace, kind, state) (gitopskafka_source_unready_resources{state=~"terminating|unknown"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} resources of kind {{ $labels.kind }} in namespace {{ $labels.resource_namespace }} have the state {{ $labels.state }}'
          description: These resources are stuck in their deletion, or their state is unknown because their cluster is unreachable or no worker reports it. Run "gitopskafka status -A".
      - alert: GitOpsKafkaEventsPending
        expr: gitopskafka_bus_pending > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Events are not reaching the event topic
          description: The events wait in order in the spool of the process, so workers receive no requests from it. The log of the process shows why Kafka does not accept them.
      - alert: GitOpsKafkaStatusRejected
        expr: sum by (kind) (increase(gitopskafka_kubernetes_status_rejections_total[10m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The API server rejects status updates of {{ $labels.kind }} resources
          description: Their status is outdated. The Kubernetes events with the reason StatusRejected show the cause.
      - alert: GitOpsKafkaLoopFails
        expr: sum by (loop) (increase(gitopskafka_loop_failures_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.loop }} of GitOpsKafka failed unexpectedly'
          description: The loop retries automatically. Search the log for "failed unexpectedly", and report the error as a bug.
      - alert: GitOpsKafkaWebhookCertificate
        expr: min(gitopskafka_webhook_certificate_expiry_seconds) - time() < 86400 or max(gitopskafka_webhook_certificate_trusted) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The webhook certificate expires within a day, or the API server does not trust it
          description: Without a valid certificate, all changes to GitOpsKafka resources fail, including those from workers. The webhook log shows why the certificate was not renewed.
      - alert: GitOpsKafkaWebhookOverloaded
        expr: sum(increase(gitopskafka_webhook_overloaded_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: The webhook rejected writes because it received too many concurrent requests
          description: The writes failed with "failed calling webhook". The audit log shows which clients send the most writes. Add webhook replicas to handle more concurrent requests.
      - alert: GitOpsKafkaVerdictsDropped
        expr: sum(increase(gitopskafka_webhook_events_dropped_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: The audit log is missing admission results from the webhook
          description: The results arrived faster than the disk could store them, or Kafka was unavailable for a long time. The webhook log shows the reason.
