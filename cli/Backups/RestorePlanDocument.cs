using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The result of <c>backup restore --dry-run</c>.</summary>
internal static class RestorePlanDocument
{
    /// <param name="id">Empty if neither an id nor a cluster is specified.</param>
    /// <param name="fault">Why the restore would not run this plan. Null if it would.</param>
    public static object Of(string id, RestorePlan plan, JobFault? fault) =>
        new
        {
            id = id.Length == 0 ? null : id,
            // The newest checkpoint that the restore reads.
            checkpoint = plan.Checkpoint,
            topics = plan.Topics.Select(RestoredTopicDocument.Of),
            records = plan.Records,
            // The size of the records without compression.
            bytes = plan.Bytes,
            groups = plan.Groups,
            acls = plan.Acls.Count,
            quotas = plan.Quotas.Count,
            warnings = plan.Warnings,
            missing = plan.Missing,
            fault,
        };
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
