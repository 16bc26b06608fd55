using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Platform.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The result of <c>backup restore --dry-run</c>. Immutable.</summary>
/// <param name="Id">Null if neither an id nor a cluster is specified.</param>
/// <param name="Checkpoint">The newest checkpoint that the restore reads.</param>
/// <param name="Bytes">The size of the records without compression.</param>
internal sealed record RestorePlanDocument(
    string? Id,
    CheckpointSummary Checkpoint,
    IReadOnlyList<RestoredTopicDocument> Topics,
    long Records,
    long Bytes,
    IReadOnlyList<string> Groups,
    int Acls,
    int Quotas,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<MissingRange> Missing
)
{
    /// <summary>Why the restore would not run this plan. Null if it would.</summary>
    public JobFault? Fault { get; init; }

    public static RestorePlanDocument Of(string id, RestorePlan plan) =>
        new(
            id.Length == 0 ? null : id,
            plan.Checkpoint,
            [.. plan.Topics.Select(RestoredTopicDocument.Of)],
            plan.Records,
            plan.Bytes,
            plan.Groups,
            plan.Acls.Count,
            plan.Quotas.Count,
            plan.Warnings,
            plan.Missing
        );
}

/// <summary>One topic of a <see cref="RestorePlanDocument"/>. Immutable.</summary>
/// <param name="Schemas">Whether this is the topic of a schema registry.</param>
/// <param name="ExpiringRecords">An estimate of the records that retention deletes soon after the restore.</param>
internal sealed record RestoredTopicDocument(
    string Name,
    string Target,
    long Checkpoint,
    bool Schemas,
    int Partitions,
    long Records,
    long Bytes,
    long ExpiringRecords,
    IReadOnlyList<BackupGap> Gaps,
    IReadOnlyList<string> Groups
)
{
    public static RestoredTopicDocument Of(PlannedTopic topic) =>
        new(
            topic.Name,
            topic.TargetName,
            topic.Checkpoint.Sequence,
            topic.IsSchemaTopic,
            topic.Partitions,
            topic.Records,
            topic.Bytes,
            topic.ExpiringRecords,
            topic.Gaps,
            topic.Groups
        );
}
