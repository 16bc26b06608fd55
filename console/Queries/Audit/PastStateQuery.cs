namespace GitOpsKafka.Queries.Audit;

/// <summary>Reconstructs the state of resources at a past time from the audit log.</summary>
/// <param name="At">Changes that were completed at exactly this time are included.</param>
/// <param name="Resource">The one resource to return, in any state. Null returns all that existed or may have.</param>
/// <param name="Namespace">Limits the resources to a namespace; null for all namespaces.</param>
public sealed record PastStateQuery(DateTimeOffset At, ResourceKey? Resource = null, string? Namespace = null)
{
    /// <summary>Reads the log once, and keeps only the current and the pending manifests of each resource.</summary>
    /// <exception cref="AuditLogException">The log cannot be read.</exception>
    public async Task<PastState> RunAsync(IAuditLogSource auditLog, CancellationToken cancellationToken)
    {
        var replays = new Dictionary<ResourceKey, ResourceReplay>();
        if (Resource is not null)
            replays[Resource] = new ResourceReplay(Resource, At);
        var coverage = new LogCoverage();
        var unrecognized = 0;
        await foreach (var record in auditLog.ReadAsync(null, cancellationToken))
        {
            var envelope = (EventCodec.Decode(record.Bytes) as DecodedEvent.Known)?.Envelope;
            coverage.Add(record, envelope);
            if (envelope is null)
            {
                unrecognized++;
                continue;
            }

            if (!Includes(envelope.Subject))
                continue;
            if (!replays.TryGetValue(envelope.Subject, out var replay))
                replays[envelope.Subject] = replay = new ResourceReplay(envelope.Subject, At);
            replay.Add(envelope);
        }

        var state = new PastState(At, coverage.Start, coverage.HasLostEvents, unrecognized, []);
        var resources = replays
            .Values.Where(replay => Resource is not null || replay.HasChanges)
            .Select(replay => replay.Complete(state))
            .Where(resource => Resource is not null || IsListed(resource))
            .OrderBy(resource => resource.Resource);
        return state with { Resources = [.. resources] };
    }

    private bool Includes(ResourceKey key) =>
        (Resource is null || Resource == key) && (Namespace is null || Namespace == key.Namespace);

    private static bool IsListed(PastResource resource) =>
        resource.State is Existence.Exists or Existence.Unknown || resource.UnfinishedChangeId is not null;
}
