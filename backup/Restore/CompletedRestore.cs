using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Platform.BackupProtocol;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Checks that the result of an earlier restore still holds when it is repeated. Thread-safe.</summary>
internal static class CompletedRestore
{
    /// <returns>Null if the cluster has all topics that the restore wrote.</returns>
    public static async Task<JobFault?> FindFaultAsync(
        RestoreJournal journal,
        RestoreSettings settings,
        ClusterClient client,
        CancellationToken cancellationToken
    )
    {
        var plan = await journal.ReadPlanAsync(cancellationToken);
        if (plan is not null && plan.Fingerprint != RestoreIds.Fingerprint(settings))
        {
            return new JobFault(
                BackupReasons.RestoreInvalid,
                $"Nothing was written, because restore {settings.Id} already completed with another selection. "
                    + "Use another ID."
            );
        }

        var written = (await journal.ReadProgressAsync(cancellationToken)).Topics;
        var live = await client.DescribeAsync([.. written.Keys], cancellationToken);
        var missing = written
            .Where(topic => live.Topics.GetValueOrDefault(topic.Key)?.Id != topic.Value.TopicId)
            .Select(topic => $"{topic.Key} ({(live.Topics.ContainsKey(topic.Key) ? "recreated" : "missing")})")
            .Order(StringComparer.Ordinal)
            .ToList();
        if (missing.Count == 0)
            return null;
        return new JobFault(
            BackupReasons.RestoredTopicsMissing,
            $"Nothing was written, because restore {settings.Id} already completed, but the cluster does not have "
                + $"the topics that it wrote: {RestoreErrors.List(missing)}. To restore them again, pass a new --id, "
                + "or give the KafkaRestore a new name."
        );
    }
}
