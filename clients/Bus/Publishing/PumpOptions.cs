using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>Configures how events are consumed from the event topic.</summary>
public sealed class PumpOptions
{
    /// <summary>
    /// The consumer group, whose members share the partitions. With the managed event cluster, its name must start with
    /// <c>gitopskafka-</c>. The partitions of a failed member move after 10 seconds, unless you set the client property
    /// <c>session.timeout.ms</c>.
    /// </summary>
    /// <value>Default <c>gitopskafka-worker</c>.</value>
    [Required]
    public string GroupId { get; set; } = "gitopskafka-worker";

    /// <summary>
    /// The maximum number of concurrent changes per Kafka cluster, schema registry or Connect cluster. Rolling restarts
    /// and replication factor changes have their own limits.
    /// </summary>
    /// <value>Default 256.</value>
    [Range(1, 1024)]
    public int Concurrency { get; set; } = 256;

    /// <summary>
    /// The number of concurrent changes that the Kafka clusters with unfinished changes divide equally. Each cluster
    /// gets a share of at least 16.
    /// </summary>
    /// <value>Default 512.</value>
    [Range(16, 65_536)]
    public int SharedConcurrency { get; set; } = 512;

    /// <summary>
    /// The maximum number of concurrent changes per schema registry or Connect cluster. These servers need separate
    /// requests for each change.
    /// </summary>
    /// <value>Default 16.</value>
    [Range(1, 1024)]
    public int UnbatchedConcurrency { get; set; } = 16;

    /// <summary>
    /// The maximum number of concurrent KafkaCluster changes. These changes mostly wait for nodes, for data or for the
    /// end of a pause.
    /// </summary>
    /// <value>Default 64.</value>
    [Range(1, 1024)]
    public int ClusterConcurrency { get; set; } = 64;

    /// <summary>
    /// The maximum number of concurrent replication factor changes per Kafka cluster. Each may copy replicas for hours,
    /// and queries all partitions of its cluster every second.
    /// </summary>
    /// <value>Default 4.</value>
    [Range(1, 1024)]
    public int MoveConcurrency { get; set; } = 4;

    /// <summary>
    /// The maximum number of started events under each of the concurrency limits, including those that wait for a slot
    /// or a retry. Further events wait in a queue and do not delay other clusters.
    /// </summary>
    /// <value>Default 1000.</value>
    [Range(1, 1_000_000)]
    public int MaxBuffered { get; set; } = 1000;

    /// <summary>
    /// The total size in bytes of the unfinished events at which fetching pauses for all clusters. Each event counts as
    /// its size plus 512 bytes. The limit is four times as high while a change waits for the event
    /// <c>change.confirmed</c>. For larger commits, raise this limit together with the worker's memory limit.
    /// </summary>
    /// <value>Default 32 MiB.</value>
    [Range(1024, int.MaxValue)]
    public int MaxBufferedBytes { get; set; } = 32 << 20;

    /// <summary>
    /// How long running handlers may continue after their partition is revoked or the process begins to stop. They are
    /// then canceled.
    /// </summary>
    /// <value>Default 10 s.</value>
    [DurationRange("0s", "4m")]
    public TimeSpan RevokeTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The average delay after the first failure of a handler. It doubles with each failure.</summary>
    /// <value>Default 250 ms.</value>
    [DurationRange("1ms", "1m")]
    public TimeSpan InitialBackoff { get; set; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The maximum delay between two attempts.</summary>
    /// <value>Default 15 s.</value>
    [DurationRange("1ms", "1h")]
    public TimeSpan MaxBackoff { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The static member id of this process, which must be unique in the group. A process that restarts with the same
    /// id gets its partitions back immediately, without waiting for the session of its predecessor to expire. Source:
    /// KIP-345.
    /// </summary>
    /// <value>The producer name of the spool, which only one process can hold at a time.</value>
    internal string? GroupInstanceId { get; set; }

    /// <summary>The CloudEvents types that are passed to the handler. Other events count as handled.</summary>
    internal IReadOnlyList<string> EventTypes { get; set; } =
    [
        Core.Events.EventTypes.NameOf<PlatformEvent.ChangeRequested>(),
        Core.Events.EventTypes.NameOf<PlatformEvent.ChangeBlocked>(),
        Core.Events.EventTypes.NameOf<PlatformEvent.ChangeUnblocked>(),
        Core.Events.EventTypes.NameOf<PlatformEvent.ChangeConfirmed>(),
    ];
}
