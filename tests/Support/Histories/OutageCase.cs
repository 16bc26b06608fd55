namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// The parameters of one outage history: what fails, and what else happens during the outage. Immutable.
/// </summary>
/// <param name="Kind">
/// The kind of the resource whose servers fail: KafkaCluster, KafkaConnect or SchemaRegistry.
/// </param>
/// <param name="Seed">Determines the length of the outage, and therefore the phase of every timer when it ends.</param>
internal sealed record OutageCase(string Kind, OutageRestart Restart, int Seed)
{
    /// <summary>The servers respond to reads and fail writes, as brokers without a controller do.</summary>
    public bool OnlyWritesFail { get; init; }

    /// <summary>
    /// Kafka is down because the machine of its only broker is lost. It returns when the pod is ready.
    /// </summary>
    public bool LosesBrokerPod { get; init; }

    /// <summary>A commit that changes no manifest arrives every 20 seconds.</summary>
    public bool HasUnrelatedCommits { get; init; }

    /// <summary>The resources are applied with kubectl and are not in Git.</summary>
    public bool UsesKubectl { get; init; }

    /// <summary>Number of additional topics that are created during the outage.</summary>
    public int ExtraTopics { get; init; }

    /// <summary>The minimum length of the outage. The default exceeds every deadline of the worker.</summary>
    public TimeSpan Length { get; init; } = TimeSpan.FromSeconds(200);
}

/// <summary>Selects which processes are killed, and when.</summary>
internal enum OutageRestart
{
    None,
    ReconcilerDuringOutage,
    WorkerDuringOutage,
    BothDuringOutage,
    BothAtReturn,
}
