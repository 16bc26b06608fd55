namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The explanations that <see cref="MetricsPage"/> adds to its tables.</summary>
internal static class MetricNotes
{
    public const string ConsumerLag = """
        Only the worker that owns a cluster exports these gauges. The lag in records equals the `LAG` column of
        `kafka-consumer-groups.sh`. Classic, consumer and streams groups are included, even without members, but share
        groups are not. On an external cluster, the gauges cover what the principal may `Describe`. The group
        `gitopskafka-worker` lags during every long change, because it commits an offset only when the change ends.

        ### Lag in seconds

        The worker interpolates between the end offsets of its polls, which is most accurate for a steady write rate.
        For older records, it searches by timestamp, up to 30 days back, so mirrored or restored records can appear as
        old as their originals. The value includes the time since the consumer's last commit.

        A transaction marker can keep a consumer one offset behind. The maximum for a topic, the retention margin and
        the alerts therefore ignore a lag of one record. The margin is `retention.ms` minus the lag in seconds, and does
        not predict deletions because of `retention.bytes`.

        ### Unknown lag

        | Situation | Absent series | Indicator |
        |---|---|---|
        | A partition has no leader. | Its lag, and the totals of its topic | The group counts as `unknown`. |
        | A coordinator is unavailable. | Those of its groups | `gitopskafka_lag_up` is 0. |
        | The principal may not describe a group. | Those of the group | It counts as `denied`. No alert fires. |
        | No broker responds. | Those of all groups | `gitopskafka_lag_up` is 0. |
        | No broker is ready. | All | The health conditions report it. |

        ### Series limit

        `spec.monitoring.consumerLag.maxSeries` limits the `kafka_*` series of a cluster. A group needs 1 series, 4 more
        for each topic and 3 more for each partition. Each consumed partition needs another 2, which all groups share.

        At the limit, the worker drops partitions before the totals that the alerts use. It prefers groups that are at
        least a minute behind, then groups with members, and then those without. Groups without members that are at
        least a day behind come last.

        ### Differences from kafka_exporter

        | Subject | kafka_exporter | GitOpsKafka |
        |---|---|---|
        | A partition without a committed offset | The lag is -1. | No series |
        | A committed offset beyond the end of the log | The lag is negative. | The lag is 0. |
        | The start and end offsets of partitions | All partitions | Consumed partitions |
        | Other `kafka_topic_*` series and `kafka_brokers` | Exported | Use the `gitopskafka_cluster_*` gauges. |
        | Filters | Regular expressions | Patterns with asterisks |
        """;

    public const string Traces = """
        With [tracing](../guides/monitoring.md#tracing), the reconciler, the worker and `gitopskafka run` export these
        spans. A periodic poll starts its trace at `poll`. A retry, reverted drift or a change from kubectl starts at
        `reconcile`, with a link to the trace of the active commit. Audit events have the trace id in `traceparent`.

        ```text
        push                        the verified push webhook
        └ poll
          ├ fetch
          ├ render                  finds and parses the files
          │ └ kustomize, helm
          ├ validate
          └ reconcile
            ├ plan
            └ publish               one batch of events
              └ handle event        one attempt of a worker
                └ update KafkaCluster
                  ├ step ApplyObjects
                  ├ step RollingRestart
                  └ wait
        ```

        | Attribute | Value |
        |---|---|
        | `vcs.ref.head.revision`, `vcs.ref.head.name` | The SHA of the commit, and the branch |
        | `gitopskafka.source`, `gitopskafka.resource` | `KIND/NAMESPACE/NAME` |
        | `gitopskafka.change.id` | The id for `gitopskafka audit show` |
        | `gitopskafka.change.cause` | `commit`, `drift`, `kubectl` or `automatic` |
        | `gitopskafka.change.outcome` | `applied`, `unchanged`, `superseded` or `failed` |
        | `gitopskafka.reason` | What a `wait` span waits for |
        | `error.type` | The [reason](reasons.md), the rule id or the type of the exception |

        Spans contain no URLs, commit messages, authors, configuration values or error messages.

        The processes read the standard variables `OTEL_EXPORTER_OTLP_*`, `OTEL_TRACES_*`, `OTEL_BSP_*`,
        `OTEL_SERVICE_NAME`, `OTEL_RESOURCE_ATTRIBUTES` and `OTEL_SDK_DISABLED`. By default, they export every trace
        with `http/protobuf`. If a variable of the exporter is invalid, the process logs an error and runs without
        tracing.

        No change waits for the collector. A process queues up to 2,048 spans, and drops spans if the queue is full or a
        request fails. Each change has at least three spans, so raise `OTEL_BSP_MAX_QUEUE_SIZE` for commits that change
        thousands of resources.
        """;

    /// <summary>The text that follows the table of a group of metrics.</summary>
    public static readonly Dictionary<string, string> ByHeading = new(StringComparer.Ordinal)
    {
        ["Canary (worker)"] = """
            Sum these series over all workers, because the owner of a cluster can change.

            A rolling restart fails no probe, unless the cluster has one broker. If a broker is killed or freezes,
            probes fail until Kafka removes it from the ISR, by default after about 9 seconds with KRaft. A failure is
            attributed to the first broker that the probe needed and that does not respond, or else to the leader. If no
            broker of an external cluster has responded yet, the label is `broker="-1"`.

            No probe is counted while the cluster is being created, the topic is missing, another worker takes over, or
            Kafka rejects the canary's credentials or requests.

            The worker remembers the last 600 acknowledged records of each partition, and reads them again after a
            leader change or a failed request. A record that is no longer at its offset counts as lost, unless it
            expired or its topic was deleted. On brokers without topic IDs, deleting the topic does count as a loss.

            ### The canary topic

            `__gitopskafka_canary` has one partition for each broker, and keeps 1 hour or 16 MiB of each. Its
            replication factor is 3, or `min.insync.replicas` plus one if that is higher, but at most the number of
            brokers. A broker without other replicas gets no probes, unless the cluster has no other topic.

            Imports, backups, drift detection, rebalances and health checks ignore the topic, and a restart waits at
            most 30 seconds for its replicas. If the topic is deleted or reconfigured, the worker restores it, unless
            the cluster is suspended. On an external cluster, the worker only creates the topic, with up to 3 replicas,
            and adds partitions.
            """,
        ["Service levels (worker)"] = """
            Only the worker that owns a cluster exports these gauges. A period without probes counts as neither good nor
            bad, so a new cluster has the budget of the whole window.

            The worker saves the results every 30 seconds in the ConfigMap `CLUSTER.sla-history`, so a crash loses the
            newer ones. The resolution is 10 seconds for an hour, 5 minutes for a day, 1 hour for 7 days and 6 hours for
            90 days. Latencies are stored as histograms, so percentiles are estimates, and a changed objective also
            applies to the past.
            """,
    };
}
