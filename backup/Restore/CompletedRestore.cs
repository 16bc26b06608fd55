using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Compares the result of a restore with the cluster. Thread-safe.</summary>
internal static class CompletedRestore
{
    /// <summary>A topic that a client has recreated after its loss must not pass for a restored one.</summary>
    /// <returns>Null if the restore wrote every topic of the cluster that matches its selection.</returns>
    public static async Task<IReadOnlyList<string>?> FindUntouchedAsync(
        StoredPlan plan,
        RestoreSettings settings,
        ClusterClient client,
        CancellationToken cancellationToken
    )
    {
        var live = await client.DescribeAsync(topics: null, cancellationToken);
        var untouched = live
            .Topics.Keys.Except(plan.Targets.Select(target => target.Name), StringComparer.Ordinal)
            .Where(topic => !topic.StartsWith("__", StringComparison.Ordinal))
            .Where(topic => TopicRename.SourcesOf(settings.Rename, topic).Any(settings.Topics.Matches))
            .Order(StringComparer.Ordinal)
            .Take(RestoreReport.MaxUntouchedTopics)
            .ToList();
        return untouched.Count > 0 ? untouched : null;
    }

    /// <summary>Checks that the result of an earlier restore still holds when it is repeated.</summary>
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
