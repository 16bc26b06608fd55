using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Bus;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Adds the behavior of the real publisher to the simulated bus: each event is sealed into its producer's hash chain,
/// and consumers receive the event as decoded from its bytes.
/// </summary>
internal sealed class ChainedEventBus(
    SimulatedBus bus,
    SimulatedKubernetes api,
    InMemoryRepository repository,
    HistoryRecorder recorder,
    TimeProvider clock
)
{
    private const int MaxDeletes = 10;

    private readonly Dictionary<string, ChainHead> _heads = new(StringComparer.Ordinal);
    private readonly List<AuditLogRecord> _auditLog = [];
    private readonly HashSet<string> _requestedIds = new(StringComparer.Ordinal);

    /// <summary>The events as the event topic would store them.</summary>
    public IReadOnlyList<AuditLogRecord> Records => _auditLog;

    /// <summary>Whether each request is compared with the repository, which must then be the only source.</summary>
    public bool ChecksRequests { get; set; } = true;

    public IEventPublisher For(string producer) => new Publisher(this, producer);

    public AuditLogReport Verify() => AuditLogVerifier.Verify(_auditLog, [.. _heads.Values]);

    private Task PublishAsync(string producer, IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        if (
            ChecksRequests
            && events
                .OfType<PlatformEvent.ChangeRequested>()
                .Count(request => request.Operation == ChangeOperation.Delete) > MaxDeletes
        )
            recorder.RecordViolation("one batch requested more deletions than are allowed");
        var published = events.Select(data => Seal(producer, data)).ToList();
        var publishing = bus.PublishAsync(published, cancellationToken);
        foreach (var request in published.OfType<PlatformEvent.ChangeRequested>())
            recorder.Pump?.Supersede(request);
        return publishing;
    }

    private PlatformEvent Seal(string producer, PlatformEvent data)
    {
        recorder.Increment($"event {data.EventType["io.gitopskafka.".Length..]}");
        if (ChecksRequests)
            Check(producer, data);
        var sealedEvent = EventChain.Seal(
            data,
            clock.GetUtcNow(),
            $"/{producer}",
            _heads.GetValueOrDefault(producer) ?? ChainHead.Start(producer),
            null
        );
        _heads[producer] = sealedEvent.Head;
        _auditLog.Add(
            new AuditLogRecord(0, _auditLog.Count, data.About.ToString(), sealedEvent.Bytes, clock.GetUtcNow())
        );
        return ((DecodedEvent.Known)EventCodec.Decode(sealedEvent.Bytes)).Envelope.Data;
    }

    private void Check(string producer, PlatformEvent data)
    {
        switch (data)
        {
            case PlatformEvent.ChangeRequested request:
                _requestedIds.Add(request.ChangeId);
                CheckRequest(producer, request);
                CheckAttribution(request);
                break;
            case var other
                when FinishedChangeIdOf(other) is { } id && (producer != "worker" || !_requestedIds.Contains(id)):
                recorder.RecordViolation(
                    $"{producer} published the outcome of {id}, but it is not the worker or the change was "
                        + "never requested"
                );
                break;
        }
    }

    private void CheckRequest(string producer, PlatformEvent.ChangeRequested request)
    {
        var revision = repository.RevisionOf(request.Cause.ActiveCommit.Sha);
        var desired = revision.Resources.GetValueOrDefault(request.Resource);
        var key = ResourceKinds.ObjectOf(request.Resource);
        if (producer != "reconciler" || !revision.IsValid)
            recorder.RecordViolation(
                $"{request.Operation} of {request.Resource} was requested by {producer} from commit "
                    + $"{revision.Commit.ShortSha}"
            );
        else if (
            request.Operation != ChangeOperation.Delete
            && desired?.Hash != DesiredResource.FromManifest(KubeObject.Of(key.Type, request.Manifest)).Hash
        )
            recorder.RecordViolation(
                $"{request.Operation} of {request.Resource} does not match the manifest in commit "
                    + $"{revision.Commit.ShortSha}"
            );
        else if (request.Operation == ChangeOperation.Delete && (desired is not null || revision.Resources.IsEmpty))
            recorder.RecordViolation(
                $"the deletion of {request.Resource} was requested, but commit {revision.Commit.ShortSha} "
                    + $"{(desired is null ? "is empty" : "contains it")}"
            );
        else if (
            request.Operation == ChangeOperation.Delete
            && api.Store.Find(key)?.Object is { } live
            && live.Label(MetadataKeys.Source) is null
        )
            recorder.RecordViolation($"the deletion of {request.Resource} was requested, but it is not managed by Git");
    }

    /// <summary>Checks that the commit that a request names as its cause has edited the file of the manifest.</summary>
    private void CheckAttribution(PlatformEvent.ChangeRequested request)
    {
        var cause = request.Cause;
        var desired = repository.RevisionOf(cause.ActiveCommit.Sha).Resources.GetValueOrDefault(request.Resource);
        if (!cause.IsCausedByCommit || desired is null)
            return;
        if (!repository.RevisionOf(cause.Commit.Sha).History[0].ChangesFile(desired.Location.Split(':')[0]))
            recorder.RecordViolation(
                $"{request.Resource} is attributed to the unrelated commit {cause.Commit.ShortSha}"
            );
    }

    public static string? FinishedChangeIdOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeApplied change => change.ChangeId,
            PlatformEvent.ChangeFailed change => change.ChangeId,
            PlatformEvent.ChangeSuperseded change => change.ChangeId,
            PlatformEvent.ChangeUnchanged change => change.ChangeId,
            _ => null,
        };

    private sealed class Publisher(ChainedEventBus bus, string producer) : IEventPublisher
    {
        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
            bus.PublishAsync(producer, events, cancellationToken);
    }
}
