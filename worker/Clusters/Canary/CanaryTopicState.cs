namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>The state between two steps for the canary topic of one cluster. Not thread-safe.</summary>
internal sealed class CanaryTopicState
{
    /// <summary>Whether the API server has confirmed that the canary is enabled.</summary>
    public bool IsConfirmed { get; set; }

    /// <summary>The timestamp since which a step has been postponed; null if none is.</summary>
    public long? PostponedAt { get; set; }

    public ImmutableSortedSet<int> UnusedBrokers { get; set; } = [];

    public long UnusedBrokersReadAt { get; set; }
}
