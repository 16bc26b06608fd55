# Generated from manifests/monitoring/rules.yaml. Do not edit.
# Prometheus alerting rules for the metrics of the worker, the reconciler and the webhook. To load them, see
# docs/guides/monitoring.md. Critical alerts should page the on-call engineer. Warnings can wait until working hours.
# Every worker exports metrics for every cluster, so the expressions aggregate by cluster.
# To test a change, run: promtool test rules rules.test.yaml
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
        expr: max by (namespace, cluster, condition) (gitopskafka_cluster_condition{condition=~"DiskHealthy|CertificatesHealthy",status="False"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.condition }} of KafkaCluster {{ $labels.namespace }}/{{ $labels.cluster }} is False'
          description: Follow the message of the condition to prevent an outage.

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
      - alert: GitOpsKafkaEventsPending
        expr: gitopskafka_bus_pending > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Events are not reaching the event topic
          description: The events wait in order in the spool of the process, so workers receive no requests from it. The log of the process shows why Kafka does not accept them.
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
