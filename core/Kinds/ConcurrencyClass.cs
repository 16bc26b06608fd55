namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// How long a change may take. Each class has its own concurrency limit, so long changes never delay short ones.
/// </summary>
public enum ConcurrencyClass
{
    /// <summary>A few requests to Kafka or the API server. The limit applies to each parent.</summary>
    Short,

    /// <summary>
    /// A few requests to a server that has no batch API and queues its writes. A lower limit applies to each parent, so
    /// that the requests do not time out in that queue.
    /// </summary>
    Unbatched,

    /// <summary>A rolling restart, which may take hours and be paused for days.</summary>
    Rollout,

    /// <summary>A change that copies replicas between brokers, which may take hours.</summary>
    DataMove,
}
