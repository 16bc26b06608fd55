namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>The decisions that a restore made before it changed anything, and that it keeps. Immutable.</summary>
internal sealed record StoredPlan
{
    /// <summary>The id of the target cluster.</summary>
    public required string ClusterId { get; init; }

    /// <summary>The <see cref="RestoreIds.Fingerprint"/> of the settings.</summary>
    public required string Fingerprint { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The sequence number of the checkpoint for each topic, by its name in the backup.</summary>
    public required IReadOnlyDictionary<string, long> Checkpoints { get; init; }

    /// <summary>The topics that are written. A schema topic that already had records is not among them.</summary>
    public required IReadOnlyList<TargetTopic> Targets { get; init; }

    /// <summary>The missing ranges that the chosen checkpoints do not describe, such as those of a lost one.</summary>
    public IReadOnlyList<MissingRange> Absent { get; init; } = [];

    /// <summary>The groups that get a configuration.</summary>
    public IReadOnlyList<TargetGroup> Groups { get; init; } = [];

    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Returns the topics of a plan that are among the <see cref="Targets"/>.</summary>
    public List<PlannedTopic> SelectWritten(RestorePlan plan)
    {
        var targets = Targets.ToDictionary(target => target.Name, StringComparer.Ordinal);
        var written = plan.Topics.Where(topic => targets.ContainsKey(topic.TargetName));
        return [.. written.Select(topic => topic with { ExpiringRecords = targets[topic.TargetName].ExpiringRecords })];
    }
}
