using GitOpsKafka.Clients.Observers.Schemas;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.ExternalClusters;

namespace GitOpsKafka.Worker.Schemas;

/// <summary>
/// Keeps the Ready condition of registered Schemas true to their registry between changes. It reports a registry that
/// does not respond or has lost IDs, and records the IDs that a status lacks. It never writes to a registry.
/// </summary>
internal sealed class SchemaMonitor(
    IOptions<HealthOptions> options,
    IKafkaAdminProvider kafka,
    SchemaIdTracker tracker,
    StatusWriter status,
    TimeProvider time,
    ILogger<SchemaMonitor> logger
) : ServerCheckLoop(options, ResourceKinds.Registries, ResourceKinds.ExternalRegistries)
{
    /// <summary>The number of Schemas whose IDs one check compares. Later checks compare the others.</summary>
    private const int AuditsPerCheck = 5;

    /// <summary>The number of unknown or incomplete statuses that one check refreshes.</summary>
    private const int RefreshesPerCheck = 200;

    private readonly LoopStatusWriter _writer = new(status, time, logger);

    /// <summary>A failure or a loss counts if two checks find it, so a change must not start the second.</summary>
    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) => previous is null;

    protected override async Task CheckAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (key, registry) = (item.Resource, item.Live);
        var snapshot = item.Observed.OfType(ResourceKinds.Schemas);
        var recorded = RecordedIds.Of(key, registry, snapshot.Values);
        var policy = ServerPolicy.Of(key, item.Observed);
        var subjects = recorded
            .Schemas.Where(schema => policy.CheckOwnership(schema) is null)
            .Select(schema => new Subject(
                schema.AsRecorded(),
                snapshot[ResourceKinds.ObjectOf(schema.Key)],
                policy.IsReadOnly
            ))
            .Where(subject => IsSettled(subject.Live))
            .OrderBy(subject => subject.Live.Key)
            .ToList();
        foreach (var context in subjects.GroupBy(subject => RecordedIds.ContextOf(subject.Schema)))
            await CheckContextAsync(
                item,
                context.Key,
                recorded.InContext(context.Key),
                [.. context],
                cancellationToken
            );
    }

    private async Task CheckContextAsync(
        WorkItem item,
        string context,
        RecordedIds recorded,
        List<Subject> subjects,
        CancellationToken cancellationToken
    )
    {
        var (key, lastChecks) = (item.Resource, item.State<Dictionary<string, LastCheck>>());
        var (round, hadFailed, suspected) = lastChecks.GetValueOrDefault(context);
        try
        {
            var loss = await CompareAsync(key, recorded, subjects, round, suspected, cancellationToken);
            // The same batch must confirm a loss, because another batch may not contain the ID.
            var isUnconfirmed = loss is not null && loss.Id != suspected?.Id;
            lastChecks[context] = new LastCheck(isUnconfirmed ? round : round + 1, HasFailed: false, loss);
        }
        catch (ServerApiException failure)
        {
            // One failure is normal while a pod restarts, and would rewrite every status twice.
            lastChecks[context] = new LastCheck(round + 1, HasFailed: true, Loss: null);
            if (!hadFailed)
                return;
            foreach (var subject in subjects)
                await ReportUnknownAsync(subject, failure, cancellationToken);
        }
    }

    /// <summary>Reports only a loss that the last check also found, because one response can be stale.</summary>
    private async Task<SchemaIdLoss?> CompareAsync(
        ResourceKey key,
        RecordedIds recorded,
        List<Subject> subjects,
        int round,
        SchemaIdLoss? suspected,
        CancellationToken cancellationToken
    )
    {
        bool IsOutdated(Subject subject) =>
            SubjectStatus.IsUnknown(subject.Live)
            || subject is { IsReadOnly: true, Schema.Status.OnlyObserved: not true }
            || (subject.Live.IsConditionTrue("Ready") && !recorded.IsComplete(subject.Schema));

        var audited = BatchOf([.. subjects.Where(IsOutdated)], RefreshesPerCheck, round)
            .Union(BatchOf(subjects, AuditsPerCheck, round))
            .ToList();
        var checker = new SchemaIdChecker(kafka.ForRegistry(key), recorded) { Failures = [] };
        var check = await checker.CheckAsync(audited.Select(subject => subject.Schema), 0, cancellationToken);
        if (check.Loss is { } loss)
        {
            if (loss.Id != suspected?.Id)
                return loss;
            foreach (var subject in subjects.Where(subject => SchemaIdPlanning.Affects(loss, subject.Schema.Status)))
            {
                var lost =
                    loss.RepairableSchema == subject.Schema.LookupHash()
                        ? SubjectStatus.Removed(subject.Live, status.Now)
                        : SubjectStatus.Blocked(subject.Live, SchemaIdPlanning.Explain(loss, key), loss, status.Now);
                await _writer.TryWriteIfUnchangedAsync(subject.Live, lost, cancellationToken);
            }

            audited.RemoveAll(subject => loss.IsReassigned || SchemaIdPlanning.Affects(loss, subject.Schema.Status));
        }

        foreach (var subject in subjects.Where(subject => checker.Failures.ContainsKey(subject.Schema.SubjectName)))
        {
            audited.Remove(subject);
            if (check.Loss is null)
                await ReportUnknownAsync(subject, checker.Failures[subject.Schema.SubjectName], cancellationToken);
        }

        foreach (var subject in audited)
        {
            var hasDeletedId = recorded.IdsOf(subject.Schema).Any(id => check.Deleted.Contains(id.Id));
            if (hasDeletedId || IsOutdated(subject) || !subject.Live.IsConditionTrue("Ready"))
                await RefreshAsync(subject, check, cancellationToken);
        }

        return check.Loss;
    }

    private async Task RefreshAsync(Subject subject, SchemaIdCheck check, CancellationToken cancellationToken)
    {
        var (schema, live, isReadOnly) = subject;
        var previous = schema.Status!;
        try
        {
            var view = await kafka
                .ForRegistry(schema.RegistryKey)
                .DescribeSubjectAsync(schema, null, cancellationToken);
            var next = SubjectStatus.Removed(live, status.Now);
            if (view.Registration.Id == previous.Id)
            {
                var found = (view.Registration, view.LatestVersion);
                var statusOf = await tracker.RecordAsync(schema, previous, found, check, cancellationToken);
                // The reconciler reports another client's version as drift, which it finds by the recorded version.
                next = statusOf(live) with { Version = previous.Version };
            }

            // The mode Manage may have written the status. Only a change adopts the subject.
            if (isReadOnly)
                next = next with { OnlyObserved = true };
            await _writer.TryWriteIfUnchangedAsync(live, next, cancellationToken);
        }
        catch (ServerApiException failure) when (failure.IsRejection || failure.Code is not null)
        {
            await ReportUnknownAsync(subject, failure, cancellationToken);
        }
    }

    /// <summary>Keeps the first message, because the text of a failure can differ in each check.</summary>
    private async Task ReportUnknownAsync(
        Subject subject,
        ServerApiException failure,
        CancellationToken cancellationToken
    )
    {
        var reason = ExternalReasons.Of(failure);
        if (subject.Schema.Status!.Conditions.Any(condition => condition.Type == "Ready" && condition.Reason == reason))
            return;
        var message = $"the schema could not be checked in {subject.Schema.RegistryKey}: {failure.Message}";
        var unknown = SubjectStatus.Unknown(subject.Live, reason, message, status.Now);
        await _writer.TryWriteIfUnchangedAsync(subject.Live, unknown, cancellationToken);
    }

    /// <summary>Returns false while the status belongs to a change that is in progress or has failed.</summary>
    private static bool IsSettled(KubeObject live) =>
        !live.IsTerminating
        && live.IsStatusCurrent
        && !live.IsConditionTrue("Reconciling")
        && !live.IsConditionTrue("Stalled");

    private static Subject[] BatchOf(List<Subject> subjects, int size, int round)
    {
        var batches = subjects.Chunk(size).ToList();
        return batches.Count == 0 ? [] : batches[round % batches.Count];
    }

    private sealed record Subject(Schema Schema, KubeObject Live, bool IsReadOnly);

    private readonly record struct LastCheck(int Round, bool HasFailed, SchemaIdLoss? Loss);
}
