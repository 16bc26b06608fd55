namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The schedule of trial restores into scratch topics. Immutable.</summary>
public sealed record DrillSettings
{
    /// <summary>The prefix of all scratch topics. No backup copies them.</summary>
    public const string TopicPrefix = "gitopskafka-drill.";

    /// <summary>The time from the end of one drill to the start of the next.</summary>
    public required TimeSpan Interval { get; init; }

    public NameSelection Topics { get; init; } = new();
}
