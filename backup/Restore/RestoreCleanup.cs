using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Removes what an unfinished restore has left behind. Every method can be repeated. Thread-safe.</summary>
internal sealed class RestoreCleanup(RestoreContext context)
{
    /// <summary>Lifts the overlay, removes the fence and discards the journal, which frees the id.</summary>
    /// <param name="deleteTopics">Whether the topics that the restore has begun to write are deleted.</param>
    public async Task DiscardAsync(BackupRepository repository, bool deleteTopics, CancellationToken cancellationToken)
    {
        var id = context.Settings.Id;
        var journal = new RestoreJournal(repository, id);
        if (await journal.ReadPlanAsync(cancellationToken) is { } plan)
        {
            ExternalLimits.RequireWritable(context.Client.External);
            var superseded = await journal.ReadSupersededAsync(cancellationToken);
            var targets = plan.Targets.ExceptBy(superseded, target => target.Name, StringComparer.Ordinal).ToList();
            var names = targets.ConvertAll(target => target.Name);
            var live = await context.Client.DescribeAsync(names, cancellationToken);
            if (live.ClusterId != plan.ClusterId)
                throw RestoreErrors.OtherCluster(id, plan.ClusterId, live.ClusterId);

            // Any other topic with the same name belongs to another client.
            var progress = await journal.ReadProgressAsync(cancellationToken);
            var started = targets.Where(target => IsStarted(target.Name, progress, live)).ToList();
            var incomplete = progress.Topics.Values.Where(topic => !topic.IsVerified);
            await journal.AddAbandonedTopicsAsync(
                [.. incomplete.Select(topic => TopicIds.Format(topic.TopicId))],
                cancellationToken
            );
            var cluster = new TargetCluster(context.Client, context.Time);

            // After the commit, the fence may be gone, and clients may have written.
            if (deleteTopics && !progress.IsCommitted)
                await cluster.DeleteAsync(started.Select(target => live.Topics[target.Name]), cancellationToken);
            else
                await cluster.LiftOverlayAsync(started, cancellationToken);

            // A topic has the overlay from its creation, which precedes its entry in the journal.
            var unrecorded = targets.Except(started).ToList();
            var configs = await context.Client.DescribeConfigsAsync(
                unrecorded.Select(target => target.Name),
                cancellationToken
            );
            unrecorded.RemoveAll(target =>
                !configs.TryGetValue(target.Name, out var config) || !TopicConfigs.HasOverlay(config.Overrides)
            );
            await cluster.LiftOverlayAsync(unrecorded, cancellationToken);
            await new AclFence(context.Client, journal, plan.ClusterId, context.Time).RemoveAsync(cancellationToken);
            await journal.DiscardAsync(cancellationToken);
        }

        context.Status.Update(report => report with { IsFenced = false, NeedsCleanup = false });
        await RestorePins.ReleaseAsync(repository, id, cancellationToken);
    }

    /// <summary>Returns whether Kafka has ACLs that could be this restore's fence, without the store.</summary>
    public async Task<bool> MayBeFencedAsync(CancellationToken cancellationToken)
    {
        // A restore never fences an external cluster, where it may not even be allowed to read ACLs.
        if (context.Client.External is not null)
            return false;
        var settings = context.Settings;
        var acls = await context.Client.DescribeAclsAsync(cancellationToken) ?? [];
        return acls.Where(AclFence.ResemblesFence)
            .SelectMany(acl => TopicRename.SourcesOf(settings.Rename, acl.ResourceName))
            .Any(settings.Topics.Matches);
    }

    private static bool IsStarted(string name, StoredProgress progress, LiveCluster live) =>
        live.Topics.TryGetValue(name, out var topic) && progress.Topics.GetValueOrDefault(name)?.TopicId == topic.Id;
}
