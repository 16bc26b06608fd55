using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Cli.Backups;

/// <summary>
/// What a new KafkaRestore would restore, or why that is unknown. The property names are part of the JSON form of a
/// plan. Immutable.
/// </summary>
internal sealed record RestorePreview
{
    /// <summary>The maximum number of topics in the text form. The JSON form has all of them.</summary>
    private const int MaxListedTopics = 20;

    /// <summary>Why the restore cannot be previewed. If it is set, all other properties are null.</summary>
    public string? Unavailable { get; init; }

    /// <summary>Whether the store records that this restore has completed, so that it would write nothing.</summary>
    public bool? AlreadyCompleted { get; init; }

    public CheckpointSummary? Checkpoint { get; init; }

    public long? Records { get; init; }

    public long? Bytes { get; init; }

    public IReadOnlyList<RestoredTopicDocument>? Topics { get; init; }

    public IReadOnlyList<string>? Groups { get; init; }

    public IReadOnlyList<string>? Warnings { get; init; }

    public static RestorePreview Of(RestorePlan plan) =>
        new()
        {
            Checkpoint = plan.Checkpoint,
            Records = plan.Records,
            Bytes = plan.Bytes,
            Topics = [.. plan.Topics.Select(RestoredTopicDocument.Of)],
            Groups = plan.Groups,
            Warnings = plan.Missing.Count > 0 ? [LossErrors.Describe(plan.Missing), .. plan.Warnings] : plan.Warnings,
        };

    /// <summary>Returns the text form.</summary>
    public IEnumerable<string> Describe()
    {
        if (AlreadyCompleted == true)
            return
            [
                "restore: nothing, because it has already completed; to restore again, use another name",
                "  warning: The target cluster was not checked. The restore fails if its topics no longer exist.",
            ];
        if (this is not { Checkpoint: { } point, Topics: { } topics, Groups: { } groups })
            return [$"restore: no preview: {Unavailable}"];

        List<string> lines =
        [
            $"restore: {Print.Count(topics.Count, "topic")}, {DescribeSize(Records ?? 0, Bytes ?? 0)}, "
                + $"{Print.Count(groups.Count, "group")}, up to {BackupCoverage.Describe(point.Sequence, point.Time)}",
            .. topics.Take(MaxListedTopics).Select(topic => $"  {DescribeTopic(topic)}"),
        ];
        if (topics.Count > MaxListedTopics)
            lines.Add($"  and {topics.Count - MaxListedTopics} more; -o json lists all topics");
        if (groups.Count > 0)
            lines.Add($"  groups: {PlanBackups.List(groups)}");
        lines.AddRange((Warnings ?? []).Select(warning => $"  warning: {warning}"));
        return lines;
    }

    private static string DescribeSize(long records, long bytes) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{records} {(records == 1 ? "record" : "records")}, {ByteSize.Format(bytes)}"
        );

    private static string DescribeTopic(RestoredTopicDocument topic)
    {
        var name = topic.Name == topic.Target ? topic.Name : $"{topic.Name} → {topic.Target}";
        var expiry = topic.ExpiringRecords > 0 ? $", about {topic.ExpiringRecords} will expire" : "";
        return $"{name}: {Print.Count(topic.Partitions, "partition")}, {DescribeSize(topic.Records, topic.Bytes)}{expiry}";
    }
}
