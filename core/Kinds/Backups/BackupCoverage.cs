using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rules;
using GitOpsKafka.Core.Kinds.Backups.Status;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// Finds the backups that cover a topic, from the spec and the status of the live KafkaBackups. Pure.
/// </summary>
public static class BackupCoverage
{
    /// <summary>The reason of a topic whose deletion waits for a final checkpoint that has timed out.</summary>
    public const string FinalCheckpointFailed = nameof(FinalCheckpointFailed);

    public static bool HasFailedCheckpoint(KubeObject topic) =>
        topic.FindTrueCondition("Reconciling")?.Reason == FinalCheckpointFailed;

    /// <summary>Returns whether a backup gives up a topic explicitly, and not only by omitting it.</summary>
    public static bool Excludes(KafkaBackup backup, string topic) =>
        backup.Spec.Suspend || backup.Spec.Topics.Exclude.Any(pattern => NamePattern.Matches(pattern, topic));

    /// <summary>
    /// Returns the live backups that select a topic, sorted by key. Empty if backups were not observed.
    /// </summary>
    public static ImmutableArray<KafkaBackup> BackupsOf(ResourceKey cluster, string topic, ObservedState observed) =>
        Select(
            ChildrenOf<KafkaBackup>(cluster, ResourceKinds.Backups, observed),
            topic,
            SchemaTopicsOf(cluster, observed)
        );

    /// <summary>Returns the checkpoints that precede the deletion of a topic. A suspended backup takes none.</summary>
    public static IEnumerable<Effect> PlanFinalCheckpoints(KafkaTopic topic, ObservedState observed) =>
        BackupsOf(topic.ClusterKey, topic.TopicName, observed)
            .Where(backup => !backup.Spec.Suspend)
            .Select(backup => new TakeFinalCheckpoint(backup.Key));

    /// <summary>
    /// Blocks a change that stops the backup of a topic while the same plan deletes that topic. The change could
    /// otherwise come first, and the deletion would lose the final checkpoint that the plan promises. After that
    /// checkpoint has failed, a change that excludes the topic is the way out.
    /// </summary>
    internal static Change BlockIfCheckpointIsPending(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    )
    {
        if (change.Blocked is not null || deletions.Count == 0)
            return change;
        var checkpoint = new TakeFinalCheckpoint(change.Key);
        var backup = change.Desired?.Value as KafkaBackup;
        var uncovered = (
            from deletion in deletions
            let isDelayed = DeletionDelays.IsWaiting(deletion, observed)
                || deletion.Blocked?.Code == NeededApproval.Code
            let isImminent = deletion.Blocked is null or { Code: OrderingBlocks.DependentDeletionPending }
                || UnknownHeads.IsCauseOf(deletion.Blocked)
            where isDelayed || isImminent
            where deletion.Effects.Contains(checkpoint)
            from effect in deletion.Effects.OfType<TopicEffect.DeleteTopic>()
            where backup is null || !Covers(backup, effect.Topic, observed)
            let hasFailed = HasFailedCheckpoint(observed.Find(ResourceKinds.ObjectOf(deletion.Key))!)
            where !(hasFailed && backup is not null && Excludes(backup, effect.Topic))
            select (effect.Topic, IsDelayed: isDelayed)
        ).FirstOrDefault();
        if (uncovered.Topic is null)
            return change;
        var explanation =
            $"topic {uncovered.Topic} needs a final checkpoint before its deletion; "
            + "this change will be applied automatically afterward";
        var reason = uncovered.IsDelayed ? DeletionDelays.Pending : "FinalCheckpointPending";
        return change with { Blocked = new BlockReason(reason, explanation) };
    }

    private static bool Covers(KafkaBackup backup, string topic, ObservedState observed) =>
        !backup.Spec.Suspend
        && !Select([backup], topic, SchemaTopicsOf(BackupKind.Instance.ParentOf(backup)!, observed)).IsEmpty;

    /// <summary>Returns the coverage of each topic that a change deletes, sorted by name.</summary>
    /// <returns>
    /// Empty for a change that deletes no topic. For a cluster, the topics without a KafkaTopic are included only if
    /// Kafka was observed.
    /// </returns>
    public static ImmutableArray<TopicCoverage> Of(Change change, ObservedState observed)
    {
        if (change.Operation != ChangeOperation.Delete || FindDeleted(change, observed) is not var (cluster, topics))
            return [];
        var backups = ChildrenOf<KafkaBackup>(cluster, ResourceKinds.Backups, observed);
        var schemaTopics = SchemaTopicsOf(cluster, observed);
        return [.. topics.Select(topic => Describe(topic.Key, topic.Value, Select(backups, topic.Key, schemaTopics)))];
    }

    /// <summary>Returns whether a change deletes a cluster that may have topics which <see cref="Of"/> omits.</summary>
    public static bool HasUnknownTopics(Change change, ObservedState observed) =>
        change is { Operation: ChangeOperation.Delete, Key.Kind: KafkaCluster.KindName }
        && !observed.Topics.ContainsKey(change.Key);

    /// <summary>Returns text such as <c>checkpoint 42 at 2027-03-01T12:00:00Z</c>.</summary>
    public static string Describe(long checkpoint, DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"checkpoint {checkpoint} at {time.UtcDateTime:s}Z");

    /// <returns>The cluster, and each topic with the creation time of its resource, if it has one.</returns>
    private static (ResourceKey Cluster, SortedDictionary<string, DateTimeOffset?> Topics)? FindDeleted(
        Change change,
        ObservedState observed
    )
    {
        var topics = new SortedDictionary<string, DateTimeOffset?>(StringComparer.Ordinal);
        if (change.Effects.OfType<TopicEffect.DeleteTopic>().FirstOrDefault() is { } deletion)
        {
            var live = observed.Find(ResourceKinds.ObjectOf(change.Key))!;
            topics[deletion.Topic] = CreationTimeOf(live);
            return (ResourceKinds.ParentOf(live)!, topics);
        }

        if (change.Key.Kind != KafkaCluster.KindName)
            return null;
        var inKafka = observed.Topics.GetValueOrDefault(change.Key)?.Keys ?? SchemaTopicsOf(change.Key, observed);
        foreach (var name in inKafka.Where(name => !IsNeverBackedUp(name)))
            topics[name] = null;
        foreach (var live in observed.OfType(ResourceKinds.Topics).Values)
        {
            if (ResourceKinds.ParentOf(live) == change.Key && ResourceJson.TryRead<KafkaTopic>(live.Json) is { } topic)
                topics[topic.TopicName] = CreationTimeOf(live);
        }

        return (change.Key, topics);
    }

    /// <summary>Describes the coverage by the best backup: one that works, and then the most recent one.</summary>
    private static TopicCoverage Describe(string topic, DateTimeOffset? createdAt, ImmutableArray<KafkaBackup> backups)
    {
        if (backups.IsEmpty)
            return new TopicCoverage(topic, Covered: false, null, null, "not covered by any KafkaBackup");
        var backup = backups
            .OrderBy(candidate => FindProblem(candidate) is not null)
            .ThenByDescending(candidate => candidate.Status?.LastRecoverablePoint?.Time)
            .First();
        if (backup.Status?.LastRecoverablePoint is not { } point || point.Time < createdAt)
        {
            var pending = $"not covered yet, because the topic is newer than any checkpoint of {backup.Key}";
            return new TopicCoverage(topic, Covered: false, backup.Key, null, pending);
        }

        var until = $"up to {Describe(point.Checkpoint, point.Time)}";
        if (FindProblem(backup) is { } problem)
        {
            var outdated = $"not covered, because {backup.Key} {problem}; it has the records only {until}";
            return new TopicCoverage(topic, Covered: false, backup.Key, point.Time, outdated);
        }

        var retention = backup.Spec.Retention is { } period ? $", which is kept for {period}" : "";
        var gaps = backup.Status.Gaps.Any(gap => gap.Topic == topic) ? "; the backup has gaps in this topic" : "";
        var summary = $"covered by {backup.Key} {until}{retention}{gaps}";
        return new TopicCoverage(topic, Covered: true, backup.Key, point.Time, summary);
    }

    /// <summary>Returns why the backup cannot be expected to take a final checkpoint, or null if it can.</summary>
    private static string? FindProblem(KafkaBackup backup)
    {
        if (backup.Spec.Suspend)
            return "is suspended";
        // After a rejected update, the pods keep taking checkpoints with the previous spec.
        var failing = backup.Status?.Conditions.FirstOrDefault(condition =>
            condition
                is { Type: "Ready", Status: "False", Reason: not PodHealth.UpdateRejected }
                    or { Reason: "CheckpointOverdue" }
        );
        return failing is null ? null : $"reports {failing.Reason}";
    }

    private static ImmutableArray<KafkaBackup> Select(
        List<KafkaBackup> backups,
        string topic,
        IEnumerable<string> schemaTopics
    )
    {
        if (IsNeverBackedUp(topic))
            return [];
        var isSchemaTopic = schemaTopics.Contains(topic, StringComparer.Ordinal);
        return [.. backups.Where(backup => isSchemaTopic || backup.Spec.Topics.Matches(topic))];
    }

    private static bool IsNeverBackedUp(string topic) =>
        SelectionRules.IsInternalTopic(topic) || topic.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal);

    private static List<string> SchemaTopicsOf(ResourceKey cluster, ObservedState observed) =>
        ChildrenOf<SchemaRegistry>(cluster, ResourceKinds.Registries, observed)
            .ConvertAll(registry => registry.Spec.Topic);

    private static List<T> ChildrenOf<T>(ResourceKey cluster, ResourceType type, ObservedState observed)
        where T : Resource =>
        [
            .. (observed.Objects.GetValueOrDefault(type)?.Values ?? [])
                .Where(live => !live.IsTerminating && ResourceKinds.ParentOf(live) == cluster)
                .OrderBy(live => live.Key)
                .Select(live => ResourceJson.TryRead<T>(live.Json))
                .OfType<T>(),
        ];

    private static DateTimeOffset? CreationTimeOf(KubeObject live) =>
        live.At("metadata", "creationTimestamp")?.GetDateTimeOffset();
}
