using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Backup.Restore.Records;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Takes a planned restore to the point where only its report is missing. After a failure or a crash at any instant,
/// <see cref="RunAsync"/> continues from the journal and from the end offsets. Not thread-safe. See decision 0045.
/// </summary>
internal sealed class RestoreSteps(RestoreContext context, BackupReader reader, RestorePlan plan, StoredPlan stored)
{
    private static readonly TimeSpan GroupPollInterval = TimeSpan.FromSeconds(1);

    private readonly RestoreJournal _journal = new(reader.Repository, context.Settings.Id);
    private readonly TargetCluster _cluster = new(context.Client, context.Time);
    private readonly GroupCommitter _committer = new(
        context.Client,
        context.Settings.ActiveGroups,
        plan.GroupStates,
        context.Time
    );
    private readonly List<string> _names = [.. stored.Targets.Select(target => target.Name)];
    private StoredProgress _progress = new();

    /// <summary>The topics that are written.</summary>
    public List<PlannedTopic> Topics { get; private set; } = stored.SelectWritten(plan);

    public StoredPlan Stored => stored;

    /// <summary>Returns what the cluster still allows of the plan. Thread-safe.</summary>
    /// <exception cref="BackupException">The restore is paused, or the cluster no longer allows it.</exception>
    public RestorePlan RequireAllowed()
    {
        context.RequireWritable();
        return ExternalLimits.Apply(plan, context.Client.External);
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        RequireAllowed();
        var fence = new AclFence(context.Client, _journal, stored.ClusterId, context.Time);
        _progress = await _journal.ReadProgressAsync(cancellationToken);
        var live = await context.Client.DescribeAsync(_names, cancellationToken);
        if (live.ClusterId != stored.ClusterId)
            throw RestoreErrors.OtherCluster(context.Settings.Id, stored.ClusterId, live.ClusterId);

        // Each step needs the one before it: no client writes behind the fence, no record expires under the overlay,
        // and no consumer reads before its offsets are committed.
        if (!_progress.IsCommitted)
        {
            await _journal.RequireCurrentAsync(stored, cancellationToken);
            await _cluster.RequireEmptyAsync(NotStarted(live), cancellationToken);
            await TakeOverTopicsAsync(cancellationToken);
            if (context.Settings.Fence)
                await fence.AddAsync(_names, () => SetFenced(true), cancellationToken);
            else
                await RemoveFenceAsync(fence, cancellationToken);
            await StartTopicsAsync(live, cancellationToken);
            if (Topics.Exists(topic => !topic.Losses.SequenceEqual(_progress.Topics[topic.TargetName].Losses)))
                await OmitAsync([], cancellationToken);
            ReportLosses();
            await RestoreRecordsAsync(cancellationToken);

            RequireAllowed();
            SetPhase(RestorePhase.Committing);
            await _cluster.LiftOverlayAsync(stored.Targets, cancellationToken);
            await new TargetGroups(context.Client).ConfigureAsync(stored.Groups, cancellationToken);
            await CommitGroupsAsync(cancellationToken);
            await AccessRestore.RunAsync(
                context.Client,
                _journal,
                fence,
                RequireAllowed(),
                stored.StartedAt,
                cancellationToken
            );
            await SaveAsync(_progress with { IsCommitted = true }, cancellationToken);
        }

        ReportLosses();
        ReportGroups();
        ReportReplacedOffsets();
        await RemoveFenceAsync(fence, cancellationToken);
    }

    private List<LiveTopic> NotStarted(LiveCluster live) =>
        [.. live.Topics.Values.Where(topic => _progress.Topics.GetValueOrDefault(topic.Name)?.TopicId != topic.Id)];

    /// <summary>Keeps unfinished restores of the same topics from resuming and from cleaning them up.</summary>
    private async Task TakeOverTopicsAsync(CancellationToken cancellationToken)
    {
        if (_progress.Version > 0)
            return;
        foreach (var (other, targets) in await _journal.ListOthersAsync(stored.ClusterId, cancellationToken))
        {
            var shared = targets.Select(target => target.Name).Intersect(_names, StringComparer.Ordinal);
            await other.AddSupersededAsync([.. shared], cancellationToken);
        }
    }

    /// <summary>Creates the topics, and records the base offsets of those that have not been started.</summary>
    private async Task StartTopicsAsync(LiveCluster live, CancellationToken cancellationToken)
    {
        live = await _cluster.CreateAsync(stored.Targets, live, context.Settings.Compression, cancellationToken);
        var fresh = NotStarted(live);
        if (fresh.Count > 0)
        {
            var ends = await _cluster.RequireEmptyAsync(fresh, cancellationToken);
            var producer = await context.Client.SendAnyAsync(ProduceMessage.InitProducer, cancellationToken);
            var started = _progress.Topics.ToBuilder();
            var planned = Topics.ToDictionary(topic => topic.TargetName, StringComparer.Ordinal);
            foreach (var topic in fresh)
            {
                started[topic.Name] = new(topic.Id, producer, [.. topic.Partitions.Select(item => ends[item.Id])])
                {
                    Losses = planned[topic.Name].Losses,
                    Records = planned[topic.Name].RecordsByPartition,
                };
            }

            await SaveAsync(_progress with { Topics = started.ToImmutable() }, cancellationToken);
        }

        var targets = stored.Targets.ToDictionary(target => target.Name, StringComparer.Ordinal);
        foreach (var topic in Topics)
        {
            var name = topic.TargetName;
            context.Partitions.Update(topic, targets[name], _progress.Topics[name], live.Topics[name]);
        }
    }

    private async Task RestoreRecordsAsync(CancellationToken cancellationToken)
    {
        var topics = Unverified();
        if (topics.Count == 0)
            return;
        if (context.Partitions.Of(topics).Exists(partition => partition.Written < partition.Records))
            SetPhase(RestorePhase.Restoring);
        var targets = stored.Targets.Where(target => !_progress.Topics[target.Name].IsVerified).ToList();
        await _cluster.ApplyOverlayAsync(targets, context.Settings.Compression, cancellationToken);

        var transfer = context.CreateTransfer(reader);
        await WriteAsync(transfer, topic => topic.IsSchemaTopic, cancellationToken);
        await WriteAsync(transfer, topic => !topic.IsSchemaTopic, cancellationToken);

        SetPhase(RestorePhase.Verifying);
        await transfer.VerifyAsync(Unverified(), cancellationToken);
        await new OffsetMapWriter(_journal, _progress.Topics).WriteAsync(reader, Topics, cancellationToken);
        var verified = _progress.Topics.ToImmutableDictionary(
            topic => topic.Key,
            topic => topic.Value with { IsVerified = true },
            StringComparer.Ordinal
        );
        await SaveAsync(_progress with { Topics = verified }, cancellationToken);
    }

    private List<PlannedTopic> Unverified() => Topics.FindAll(topic => !_progress.Topics[topic.TargetName].IsVerified);

    private async Task WriteAsync(
        RecordTransfer transfer,
        Predicate<PlannedTopic> isSelected,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var found = new List<PlannedLoss>();
            await transfer.WriteAsync(Unverified().FindAll(isSelected), found.Add, cancellationToken);
            if (found.Count == 0)
                return;
            await OmitAsync(found, cancellationToken);
            ReportLosses();
        }
    }

    /// <summary>Stores new losses, and then continues without them and without those of earlier processes.</summary>
    private async Task OmitAsync(List<PlannedLoss> found, CancellationToken cancellationToken)
    {
        var recorder = new LossRecorder(context, reader);
        var (topics, progress) = await recorder.RecountAsync(Topics, _progress, found, cancellationToken);
        await SaveAsync(progress, cancellationToken);
        Topics = topics;
        Topics.ForEach(context.Partitions.Recount);
    }

    /// <summary>Reports what the journal records, because the backup may have been damaged or repaired since.</summary>
    private void ReportLosses()
    {
        var actual = plan with
        {
            Topics = Topics.ConvertAll(topic => _progress.Topics[topic.TargetName].ApplyTo(topic)),
        };
        var missing = actual.Missing;
        context.Status.Update(report =>
            report with
            {
                Missing = missing,
                TotalRecords = actual.Records,
                TotalBytes = actual.Bytes,
            }
        );
    }

    private async Task CommitGroupsAsync(CancellationToken cancellationToken)
    {
        while (await CommitEmptyGroupsAsync(cancellationToken) is { Count: > 0 } active)
        {
            context.Status.Advance(_committer.DescribeWait(active));
            await Task.Delay(GroupPollInterval, context.Time, cancellationToken);
        }

        context.Status.Advance();
        if (_committer.HasRemovedMembers && context.Status.Report.IsFenced)
            await Task.Delay(context.RejoinDelay, context.Time, cancellationToken);
    }

    /// <returns>The groups that have members.</returns>
    private async Task<List<string>> CommitEmptyGroupsAsync(CancellationToken cancellationToken)
    {
        var active = new List<string>();
        var committed = new List<(string Topic, string Group)>();
        try
        {
            foreach (var group in ListPendingOffsets())
            {
                await RecordReplacedAsync(group, cancellationToken);
                if (!await _committer.TryCommitAsync(group.Key, [.. group], cancellationToken))
                {
                    active.Add(group.Key);
                    continue;
                }

                committed.AddRange(group.Select(offset => (offset.Partition.Topic, group.Key)).Distinct());

                // Without a fence, the consumers can advance at once, and a repeated commit would rewind them.
                if (!context.Status.Report.IsFenced)
                    await SaveCommitsAsync(committed, cancellationToken);
            }
        }
        finally
        {
            await SaveCommitsAsync(committed, cancellationToken);
            ReportGroups();
        }

        return active;
    }

    /// <summary>
    /// Stores that a commit overwrites the offsets of a group, before it destroys that evidence. Kafka does not show who
    /// has set them, so the restore cannot tell a deliberate reset from the commits of a consumer, and only warns.
    /// </summary>
    private async Task RecordReplacedAsync(
        IGrouping<string, CommittedOffset> group,
        CancellationToken cancellationToken
    )
    {
        if (
            !_progress.ReplacedOffsets.Any(known => known.Group == group.Key)
            && await _committer.FindReplacedAsync(group.Key, group, cancellationToken) is { } replaced
        )
            await SaveAsync(
                _progress with
                {
                    ReplacedOffsets = [.. _progress.ReplacedOffsets, replaced],
                },
                cancellationToken
            );
    }

    private void ReportReplacedOffsets()
    {
        if (_progress.ReplacedOffsets.Count == 0)
            return;
        var groups = _progress.ReplacedOffsets.Select(own =>
            $"{own.Group} (was at {own.Offset} in {own.Topic}-{own.Partition})"
        );
        var warning =
            $"The restore has overwritten offsets that these groups already had: {RestoreErrors.List(groups)}. "
            + "If an offset reset had set them, request it again with a new ID.";
        context.Status.Update(report => report with { Warnings = RestoreStatus.Limit([warning, .. stored.Warnings]) });
    }

    /// <summary>Returns the offsets that have not been committed, by group.</summary>
    private ILookup<string, CommittedOffset> ListPendingOffsets()
    {
        var pending = new List<(string Group, CommittedOffset Offset)>();
        foreach (var topic in Topics)
        {
            var committed = _progress.Topics[topic.TargetName].Groups.ToHashSet(StringComparer.Ordinal);
            var offsets = topic.Offsets.Where(offset =>
                !committed.Contains(offset.Group) && ExternalLimits.OwnsGroup(context.Client.External, offset.Group)
            );
            pending.AddRange(offsets.Select(offset => (offset.Group, Map(topic, offset))));
        }

        return pending.ToLookup(entry => entry.Group, entry => entry.Offset, StringComparer.Ordinal);
    }

    /// <summary>Stores commits, and empties the list.</summary>
    private async Task SaveCommitsAsync(List<(string Topic, string Group)> commits, CancellationToken cancellationToken)
    {
        if (commits.Count == 0)
            return;
        var topics = _progress.Topics.ToBuilder();
        foreach (var groups in commits.GroupBy(commit => commit.Topic, commit => commit.Group, StringComparer.Ordinal))
            topics[groups.Key] = topics[groups.Key] with { Groups = [.. topics[groups.Key].Groups, .. groups] };
        await SaveAsync(_progress with { Topics = topics.ToImmutable() }, cancellationToken);
        commits.Clear();
    }

    private void ReportGroups()
    {
        var count = _progress.Topics.Values.SelectMany(topic => topic.Groups).Distinct(StringComparer.Ordinal).Count();
        context.Status.Update(report => report with { Groups = count });
    }

    private CommittedOffset Map(PlannedTopic topic, PlannedOffset offset) =>
        new(
            new PartitionId(topic.TargetName, offset.Partition),
            _progress.Topics[topic.TargetName].BaseOffsets[offset.Partition] + offset.RecordsBefore,
            offset.Metadata
        );

    private async Task RemoveFenceAsync(AclFence fence, CancellationToken cancellationToken)
    {
        await fence.RemoveAsync(cancellationToken);
        SetFenced(false);
    }

    private async Task SaveAsync(StoredProgress progress, CancellationToken cancellationToken)
    {
        await _journal.RequireCurrentAsync(stored, cancellationToken);
        _progress = await _journal.AppendProgressAsync(progress, cancellationToken);
        context.Status.Advance();
    }

    private void SetPhase(RestorePhase phase) => context.Status.Update(report => report with { Phase = phase });

    private void SetFenced(bool isFenced) => context.Status.Update(report => report with { IsFenced = isFenced });
}
