using GitOpsKafka.Backup.Restore.Expiration;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Losses;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Determines what a restore would write. It reads checkpoints and indexes, downloads no records, and does not
/// connect to Kafka. Thread-safe.
/// </summary>
internal static class RestorePlanner
{
    /// <summary>Plans a restore without writing to the store. An unfinished restore keeps its checkpoints.</summary>
    /// <param name="now">The time from which the expiry of records is estimated.</param>
    /// <exception cref="BackupException">The settings select nothing or are invalid, or the store failed.</exception>
    public static async Task<RestorePlan> PlanAsync(
        BackupRepository repository,
        RestoreSettings settings,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var reader = await BackupReader.OpenAsync(repository, cancellationToken);
        var journal = new RestoreJournal(repository, settings.Id);
        var isCompleted = await journal.ReadReportAsync(cancellationToken) is not null;
        var stored = isCompleted ? null : await journal.ReadPlanAsync(cancellationToken);
        return await PlanAsync(reader, settings, stored, now, cancellationToken);
    }

    /// <summary>Plans a restore that has not started.</summary>
    /// <inheritdoc cref="PlanAsync(BackupRepository, RestoreSettings, DateTimeOffset, CancellationToken)"/>
    public static async Task<RestorePlan> PlanAsync(
        BackupReader reader,
        RestoreSettings settings,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var listing = await reader.ListAsync(cancellationToken);
        while (true)
        {
            CheckpointFallback.RequireAlternative(listing, settings.Point, reader.Repository.Location);
            try
            {
                var plan = await SelectAndPlanAsync(reader, listing, settings, now, cancellationToken);
                var damage = reader.DamagedObjects.Select(item => $"The backup's object {item.Key} {item.Problem}.");
                plan = plan with { Warnings = [.. plan.Warnings, .. damage] };
                plan = await KnownDefects.ReportAsync(plan, reader.Repository, cancellationToken);
                return CheckpointFallback.Report(plan, listing, settings.Point);
            }
            catch (BackupException error) when (CheckpointFallback.Without(listing, error) is { } remaining)
            {
                listing = remaining;
            }
        }
    }

    private static async Task<RestorePlan> SelectAndPlanAsync(
        BackupReader reader,
        BackupListing listing,
        RestoreSettings settings,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var selection = new CheckpointSelection(listing, reader.Repository.Location, settings, now);
        var checkpoints = selection.Select();
        var plan = await PlanTopicsAsync(reader, settings, checkpoints, now, cancellationToken);
        await RejectPlaceholdersAsync(reader.Repository, selection, plan, settings, cancellationToken);
        return plan with { Warnings = [.. selection.WarningsFor(plan.Topics), .. plan.Warnings] };
    }

    /// <summary>Plans a restore, with the checkpoints that it chose earlier if it has started.</summary>
    /// <param name="stored">Null if the restore has not started.</param>
    /// <exception cref="BackupException">The restore was started with other settings, or planning failed.</exception>
    public static async Task<RestorePlan> PlanAsync(
        BackupReader reader,
        RestoreSettings settings,
        StoredPlan? stored,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (stored is null)
            return await PlanAsync(reader, settings, now, cancellationToken);
        if (stored.Fingerprint == RestoreIds.Fingerprint(settings))
        {
            var plan = await PlanTopicsAsync(reader, settings, stored.Checkpoints, now, cancellationToken);
            return await KnownDefects.ReportAsync(
                plan with
                {
                    Absent = stored.Absent,
                },
                reader.Repository,
                cancellationToken
            );
        }

        throw RestoreErrors.Invalid(
            $"Restore {settings.Id} was started with another selection. Repeat that selection, cancel the restore, "
                + "or use another ID."
        );
    }

    /// <param name="checkpoints">The sequence number for each topic name.</param>
    private static async Task<RestorePlan> PlanTopicsAsync(
        BackupReader reader,
        RestoreSettings settings,
        IReadOnlyDictionary<string, long> checkpoints,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var newest = await reader.ReadCheckpointAsync(checkpoints.Values.Max(), cancellationToken);
        RequireRequestedParts(newest, settings);
        var topics = new List<PlannedTopic>();
        var groups = new GroupSelection(settings);
        foreach (var names in checkpoints.GroupBy(topic => topic.Value, topic => topic.Key))
        {
            var isNewest = names.Key == newest.Sequence;
            var checkpoint = isNewest ? newest : await reader.ReadCheckpointAsync(names.Key, cancellationToken);
            var selected = names.ToHashSet(StringComparer.Ordinal);
            if (isNewest)
                selected.UnionWith(SchemaTopicsOf(newest, settings).Where(name => !checkpoints.ContainsKey(name)));
            topics.AddRange(SelectTopics(checkpoint, selected, settings));
            groups.Add(checkpoint, selected);
        }

        if (topics.Count == 0)
            throw RestoreErrors.Invalid("The selection has only schema topics. Enable schemas, or name each topic.");
        topics.Sort((left, right) => string.CompareOrdinal(left.Name, right.Name));
        TargetNames.Check(topics, settings.Rename);
        topics = await CountAsync(reader, topics, now, cancellationToken);
        return new RestorePlan
        {
            Checkpoint = newest.ToSummary(),
            Topics = topics,
            Absent = UnavailablePartitions.Of(topics),
            GroupStates = groups.States,
            Acls = settings.Acls ? newest.Acls : [],
            Quotas = settings.Quotas ? newest.Quotas : [],
            Warnings = [.. groups.ListWarnings(), .. topics.SelectMany(WarningsFor)],
        };
    }

    /// <summary>ACLs or quotas that the backup could not read must not be restored as if there were none.</summary>
    private static void RequireRequestedParts(Checkpoint checkpoint, RestoreSettings settings)
    {
        foreach (var part in checkpoint.Unreadable ?? [])
        {
            if ((part == Checkpoint.AclsPart && settings.Acls) || (part == Checkpoint.QuotasPart && settings.Quotas))
            {
                throw RestoreErrors.Invalid(
                    $"Checkpoint {checkpoint.Sequence} has no {part}, because Kafka did not let the backup read them. "
                        + $"Restore without {part}, or choose another checkpoint."
                );
            }
        }
    }

    /// <summary>
    /// The backup keeps running after a deletion, so its newest topic with a name may be an empty one that Git has
    /// recreated, or the partial copy of an unfinished restore. Restoring that one would succeed without the data.
    /// </summary>
    private static async Task RejectPlaceholdersAsync(
        BackupRepository repository,
        CheckpointSelection selection,
        RestorePlan plan,
        RestoreSettings settings,
        CancellationToken cancellationToken
    )
    {
        HashSet<string>? abandoned = null;
        foreach (var topic in plan.Topics)
        {
            if (selection.FindEarlierTopic(topic) is not { } earlier)
                continue;
            abandoned ??= await RestoreJournal.ReadAbandonedTopicsAsync(repository, cancellationToken);
            var isPartial = TopicConfigs.HasOverlay(topic.State.Configuration) || abandoned.Contains(topic.State.Id);
            var isNamed = settings.Topics.Include.Contains(topic.Name, StringComparer.Ordinal);
            if (!isPartial && !(isNamed && topic.State.Partitions.All(partition => partition.NextOffset == 0)))
                continue;
            throw RestoreErrors.Invalid(
                $"Topic {topic.Name} was deleted, and the newest topic with that name "
                    + $"{(isPartial ? "is from an unfinished restore" : "is empty")}. Choose checkpoint "
                    + $"{earlier.Sequence} for the earlier topic, or {topic.Checkpoint.Sequence} for the newest one."
            );
        }
    }

    /// <summary>Records refer to schemas by id, so schema topics are restored even if they are not selected.</summary>
    private static IEnumerable<string> SchemaTopicsOf(Checkpoint checkpoint, RestoreSettings settings)
    {
        var notExcluded = settings.Topics with { Include = [] };
        return checkpoint
            .Topics.Where(topic => settings.Schemas && topic.IsSchemaTopic && notExcluded.Matches(topic.Name))
            .Select(topic => topic.Name);
    }

    private static IEnumerable<PlannedTopic> SelectTopics(
        Checkpoint checkpoint,
        HashSet<string> names,
        RestoreSettings settings
    )
    {
        var source = checkpoint with { Topics = [], Groups = [], Acls = [], Quotas = [], Gaps = [], Packs = [] };
        var gaps = checkpoint.Gaps.ToLookup(gap => gap.Topic, StringComparer.Ordinal);
        var offsets = checkpoint
            .Groups.Where(group => settings.Groups.Matches(group.Name))
            .SelectMany(group => GroupSelection.OffsetsOf(group).Select(offset => (Group: group.Name, Offset: offset)))
            .ToLookup(
                entry => entry.Offset.Topic,
                entry => ToPlanned(entry.Group, entry.Offset),
                StringComparer.Ordinal
            );
        foreach (var topic in checkpoint.Topics.Where(topic => names.Contains(topic.Name)))
        {
            var isNamed = settings.Topics.Include.Contains(topic.Name, StringComparer.Ordinal);
            if (topic.IsSchemaTopic && !settings.Schemas && !isNamed)
                continue;
            var isSchemaTopic = topic.IsSchemaTopic && settings.Schemas;
            yield return new PlannedTopic
            {
                State = topic,
                Checkpoint = source,
                TargetName = TargetNames.Of(topic.Name, isSchemaTopic, settings.Rename),
                IsSchemaTopic = isSchemaTopic,
                Gaps = [.. gaps[topic.Name]],
                Offsets = [.. offsets[topic.Name].Where(offset => offset.Partition < topic.Partitions.Count)],
            };
        }
    }

    private static PlannedOffset ToPlanned(string group, GroupOffset offset) =>
        new(group, offset.Partition, offset.Offset, offset.Metadata, RecordsBefore: 0);

    /// <summary>Returns the topics with their sizes, mapped offsets and expiry.</summary>
    public static async Task<List<PlannedTopic>> CountAsync(
        BackupReader reader,
        List<PlannedTopic> topics,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var counters = topics.ToDictionary(
            topic => topic.Name,
            topic => new TopicCounter(topic, now),
            StringComparer.Ordinal
        );
        var found = new List<PlannedLoss>();
        await foreach (var block in PlannedBlock.ListAsync(reader, topics, found.Add, cancellationToken))
            counters[block.Topic.Name].Add(block);
        var losses = found.ToLookup(loss => loss.Range.Topic, StringComparer.Ordinal);
        return topics.ConvertAll(topic =>
            counters[topic.Name].ToPlannedTopic() with
            {
                Losses = [.. topic.Losses, .. losses[topic.Name]],
            }
        );
    }

    private static IEnumerable<string> WarningsFor(PlannedTopic topic)
    {
        if (topic.Gaps is [var gap, ..])
        {
            var more = topic.Gaps.Count > 1 ? $", and {topic.Gaps.Count - 1} more ranges," : "";
            yield return $"The backup of topic {topic.Name} has a gap: Kafka deleted offsets {gap.FromOffset} to "
                + $"{gap.ToOffset - 1} of partition {gap.Partition}{more} before they were copied.";
        }

        var unavailable = topic.State.Partitions.Where(partition => partition.IsUnavailable).ToList();
        if (unavailable.Count > 0)
        {
            yield return $"The newest records of topic {topic.Name} may be missing, because these partitions were "
                + $"unavailable at checkpoint {topic.Checkpoint.Sequence}: "
                + $"{RestoreErrors.List(unavailable.Select(partition => $"{partition.Partition}"))}.";
        }

        if (topic is { Offsets.Count: > 0, Checkpoint.HeldGroups: { } held })
        {
            var start = held.ReadAt is { } readAt ? $"their offsets of {readAt.UtcDateTime:s}Z" : "the first record";
            yield return $"The groups of topic {topic.Name} continue from {start}, because checkpoint "
                + $"{topic.Checkpoint.Sequence} may lack records that they wrote to partition {held.Partition}.";
        }

        if (TopicConfigs.HasOverlay(topic.State.Configuration))
        {
            yield return $"Topic {topic.Name} was being restored at checkpoint {topic.Checkpoint.Sequence}, so it may "
                + "be incomplete, and the backup does not have its retention and cleanup policy.";
        }

        if (topic.Records == 0 && topic.DeletedRecords > 0)
        {
            yield return $"Kafka had deleted all records of topic {topic.Name} before checkpoint "
                + $"{topic.Checkpoint.Sequence}. To restore them, choose an earlier point.";
        }
    }

    /// <summary>Adds the warnings of a plan that is not checked against a cluster.</summary>
    public static RestorePlan WithoutTarget(RestorePlan plan, DateTimeOffset now)
    {
        var losses = plan.Topics.SelectMany(topic => RecordLoss.Find(topic, now)).ToList();
        var notice =
            "The target cluster was not checked: its topics, retention, cleanup policy, accepted "
            + "configuration and schema IDs. Expiry is estimated from the backup alone.";
        if (losses.Exists(loss => loss.NeedsAcceptance))
            notice += " With that configuration, the restore needs --accept-record-loss or spec.acceptRecordLoss.";
        return plan with { Warnings = [notice, .. plan.Warnings, .. losses.Select(loss => loss.Description)] };
    }
}
