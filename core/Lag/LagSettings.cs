using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Lag;

/// <summary>How the consumer lag of one cluster is polled. Immutable.</summary>
public sealed record LagSettings(TimeSpan Interval)
{
    public NameSelection Groups { get; init; } = new();

    public NameSelection Topics { get; init; } = new();

    /// <summary>The maximum number of lag series that the worker exports.</summary>
    public int MaxSeries { get; init; } = 10_000;
}
