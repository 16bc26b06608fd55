using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Clients.Kafka.Records;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Drills;

/// <summary>
/// Restores the last complete checkpoint into scratch topics and verifies them, with the code of a real restore. It
/// then compares the backup with Kafka. It commits no offsets, and changes no ACLs or quotas. Not thread-safe.
/// </summary>
/// <param name="owner">Distinguishes the scratch topics from those of other backups of the same cluster.</param>
/// <param name="defects">Receives the defects that a drill finds. Null if only the result reports them.</param>
internal sealed class Drill(
    BackupRepository repository,
    ClusterClient client,
    string owner,
    TimeProvider time,
    ILogger logger,
    DefectLedger? defects = null
)
{
    /// <summary>The id under which drills use the store. It is not valid for a restore.</summary>
    public const string Id = "_drill";

    private const int MaxNameLength = 249;

    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMinutes(2);

    private readonly TargetCluster _cluster = new(client, time);
    private readonly string _prefix = $"{DrillSettings.TopicPrefix}{TextHash.Of(owner)[..8]}.";

    /// <summary>Runs a drill. The caller calls <see cref="CleanUpAsync"/> before and after it.</summary>
    /// <returns>Null if the backup has no complete checkpoint yet.</returns>
    public async Task<DrillReport?> RunAsync(NameSelection topics, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var context = new RestoreContext(client, new RestoreSettings { Id = Id, Topics = topics }, time);
        var retries = new RestoreRetries(context.Status, RetryTimeout, time, logger);
        (BackupReader Reader, RestorePlan Plan)? planned = null;
        JobFault? fault = null;
        try
        {
            await retries.RunAsync(
                async () => planned = await PlanAsync(context, cancellationToken),
                cancellationToken
            );
            if (planned is null)
                return null;
            var (reader, plan) = planned.Value;
            if (UnavailablePartitions.Of(plan.Topics) is { Count: > 0 } unavailable)
                throw UnavailablePartitions.ToException(unavailable);
            if (plan.Missing.Count > 0)
                throw LossErrors.Unreadable(plan.Missing);
            ProducerIdentity? producer = null;
            await retries.RunAsync(AttemptAsync, cancellationToken);

            async Task AttemptAsync()
            {
                producer ??= await client.SendAnyAsync(ProduceMessage.InitProducer, cancellationToken);
                await RestoreAsync(context, reader, plan, producer, cancellationToken);
            }
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            fault = RestoreErrors.ToFault(failure);
            logger.DrillFailed(failure is BackupException ? null : failure, fault.Reason, fault.Message);
        }

        var report = new DrillReport
        {
            FinishedAt = time.GetUtcNow(),
            Checkpoint = planned?.Plan.Checkpoint.Sequence,
            Duration = time.GetElapsedTime(started),
            Records = context.Partitions.Written,
            Bytes = fault is null ? planned?.Plan.Bytes ?? 0 : 0,
            Fault = fault,
        };

        // After a failed restore, the comparison finds the damaged ranges, so that the backup can repair them.
        return planned is { } restored
            ? await CompareAsync(report, restored.Reader, restored.Plan, cancellationToken)
            : report;
    }

    /// <summary>Deletes the scratch topics and lets retention continue, also after a drill that crashed.</summary>
    public async Task CleanUpAsync(CancellationToken cancellationToken)
    {
        await _cluster.DeleteAsync(await ListScratchTopicsAsync(cancellationToken), cancellationToken);
        await RestorePins.ReleaseAsync(repository, Id, cancellationToken);
        await Propagation.WaitAsync(FindRemainingAsync, time, cancellationToken);

        async Task<string?> FindRemainingAsync() =>
            await ListScratchTopicsAsync(cancellationToken) is [var topic, ..]
                ? $"topic {topic.Name} was not deleted in time"
                : null;
    }

    private async Task<DrillReport> CompareAsync(
        DrillReport report,
        BackupReader reader,
        RestorePlan plan,
        CancellationToken cancellationToken
    )
    {
        long? records = null;
        JobFault? fault;
        Exception? unexpected = null;
        try
        {
            var checkpoint = await reader.ReadCheckpointAsync(plan.Checkpoint.Sequence, cancellationToken);
            checkpoint = checkpoint with { Topics = [.. plan.Topics.Select(topic => topic.State)] };
            var comparison = new DrillComparison(client, defects, time);
            (records, fault) = await comparison.RunAsync(reader, checkpoint, cancellationToken);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            fault = RestoreErrors.ToFault(failure);
            unexpected = failure is BackupException ? null : failure;
        }

        if (fault is not null)
            logger.DrillFailed(unexpected, fault.Reason, fault.Message);
        else if (report.Fault is null)
            logger.DrillSucceeded(plan.Records, (long)report.Duration.TotalMilliseconds);
        return report with { FinishedAt = time.GetUtcNow(), ComparedRecords = records, Fault = report.Fault ?? fault };
    }

    private async Task<List<LiveTopic>> ListScratchTopicsAsync(CancellationToken cancellationToken)
    {
        var live = await client.DescribeAsync(topics: null, cancellationToken);
        return [.. live.Topics.Values.Where(topic => topic.Name.StartsWith(_prefix, StringComparison.Ordinal))];
    }

    private async Task<(BackupReader Reader, RestorePlan Plan)?> PlanAsync(
        RestoreContext context,
        CancellationToken cancellationToken
    )
    {
        var reader = await BackupReader.OpenPinnedAsync(repository, Id, time, cancellationToken);
        var listing = await reader.ListAsync(cancellationToken);
        if (listing.Lost is [.., var lost] && lost.Last > (listing.LastComplete?.Sequence ?? 0))
            throw Damage.ToError(repository.Location, lost.Cause);
        if (listing.LastComplete is not { } last)
            return null;
        var settings = context.Settings with { Point = new RestorePoint { Checkpoint = last.Sequence } };
        var plan = await RestorePlanner.PlanAsync(reader, settings, time.GetUtcNow(), cancellationToken);
        var renamed = plan.Topics.Select((topic, index) => topic with { TargetName = ScratchName(topic, index) });
        return (reader, plan with { Topics = [.. renamed] });
    }

    /// <summary>The number keeps the names distinct if they are shortened.</summary>
    private string ScratchName(PlannedTopic topic, int index)
    {
        var name = $"{_prefix}{index}.{topic.Name}";
        return name[..Math.Min(name.Length, MaxNameLength)];
    }

    private async Task RestoreAsync(
        RestoreContext context,
        BackupReader reader,
        RestorePlan plan,
        ProducerIdentity producer,
        CancellationToken cancellationToken
    )
    {
        var live = await client.DescribeAsync([.. plan.Topics.Select(topic => topic.TargetName)], cancellationToken);
        var targets = plan.Topics.Select(topic => TargetCheck.Decide(topic, live, live.Brokers.Length, [])).ToList();
        var missing = targets.FindAll(target => !live.Topics.ContainsKey(target.Name));
        var accepted = await new ConfigNegotiation(client, live, compression: null).RunAsync(
            missing,
            cancellationToken
        );
        targets = targets.ConvertAll(target => accepted.Find(other => other.Name == target.Name) ?? target);
        live = await _cluster.CreateAsync(targets, live, compression: null, cancellationToken);
        foreach (var (topic, target) in plan.Topics.Zip(targets))
        {
            var created = live.Topics[target.Name];
            var started = new StartedTopic(created.Id, producer, new long[target.Partitions]);
            context.Partitions.Update(topic, target, started, created);
        }

        var transfer = context.CreateTransfer(reader);
        await transfer.WriteAsync(plan.Topics, cancellationToken);
        await transfer.VerifyAsync(plan.Topics, cancellationToken);
    }
}
