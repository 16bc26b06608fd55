namespace GitOpsKafka.Queries;

/// <summary>
/// Explains why a view has no data, or only outdated data, from Kubernetes, Kafka or the audit log. Immutable.
/// </summary>
/// <param name="Source">The data that is affected, such as <c>Consumer groups of orders</c>.</param>
/// <param name="Message">What is wrong, as a sentence.</param>
public sealed record DataSourceProblem(string Source, string Message)
{
    /// <summary>Neutral while the first read is in progress.</summary>
    public StatusLevel Level { get; init; } = StatusLevel.Warning;

    /// <summary>When the data was last read; null if it has never been read.</summary>
    public DateTimeOffset? LastUpdatedAt { get; init; }

    /// <summary>What to do; null if no action is needed.</summary>
    public string? Remedy { get; init; }
}
