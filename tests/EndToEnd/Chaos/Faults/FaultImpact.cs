namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>What a fault takes down, so that the checks do not blame GitOpsKafka for it. Immutable.</summary>
internal sealed record FaultImpact
{
    /// <summary>The Kubernetes node whose pods are all affected, including those that start during the fault.</summary>
    public string? Node { get; init; }

    /// <summary>The names of the pods that the fault stops, cuts off or deletes.</summary>
    public IReadOnlyList<string> Pods { get; init; } = [];

    /// <summary>Whether the API server is unavailable for some time, to the test as well.</summary>
    public bool StopsApiServer { get; init; }

    /// <summary>
    /// Whether the data of <see cref="Pods"/> is destroyed. If that is a Kafka node, all other replicas must be in sync
    /// before the fault. If it is a spool, the events that were not yet sent are lost.
    /// </summary>
    public bool DestroysData { get; init; }
}
