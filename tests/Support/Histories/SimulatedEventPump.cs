using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Support.Bus;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Delivers requested changes to one incarnation of the worker, as the real event pump does. A failed change is retried
/// indefinitely, and a running change is notified of a newer change to its resource. Events about blocked changes are
/// delivered separately.
/// </summary>
/// <param name="signalsSuperseded">False to simulate a defective pump that never signals a newer change.</param>
internal sealed class SimulatedEventPump(
    SimulatedBus bus,
    TimeProvider clock,
    Trace trace,
    bool signalsSuperseded,
    Func<PlatformEvent.ChangeRequested, int, CancellationToken, CancellationToken, Task> handle,
    Func<PlatformEvent, CancellationToken, CancellationToken, Task> reportBlock
)
{
    public const string Group = "gitopskafka-worker";

    public const string BlockGroup = Group + " blocks";

    private static readonly TimeSpan InitialBackoff = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxBackoff = new PumpOptions().MaxBackoff;

    private readonly Dictionary<ResourceKey, (BusRecord Record, CancellationTokenSource Superseded)> _inProgress = [];

    /// <summary>Limits concurrent changes; null for no limit.</summary>
    public PumpSlots? Slots { get; init; }

    /// <summary>Receives each exception after which an event is delivered again.</summary>
    public Action<Exception>? OnFailure { get; init; }

    public Task RunAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(
            bus.SubscribeAsync(Group, DeliverAsync, cancellationToken),
            bus.SubscribeAsync(BlockGroup, DeliverBlockAsync, cancellationToken)
        );

    /// <summary>Returns the change that is in progress for the resource, or null if there is none.</summary>
    public PlatformEvent.ChangeRequested? FindInProgress(ResourceKey key) =>
        _inProgress.TryGetValue(key, out var delivery) ? (PlatformEvent.ChangeRequested)delivery.Record.Event : null;

    public IEnumerable<PlatformEvent.ChangeRequested> InProgress =>
        _inProgress.Values.Select(delivery => (PlatformEvent.ChangeRequested)delivery.Record.Event);

    public void Supersede(PlatformEvent.ChangeRequested newer)
    {
        if (
            _inProgress.TryGetValue(newer.Resource, out var delivery)
            && IsSupersededBy((PlatformEvent.ChangeRequested)delivery.Record.Event, newer)
        )
            delivery.Superseded.Cancel();
    }

    private async Task DeliverAsync(BusRecord record, CancellationToken cancellationToken)
    {
        if (record.Event is not PlatformEvent.ChangeRequested request)
            return;
        request = request with { PublishedAt = request.PublishedAt ?? record.Time };
        using var superseded = new CancellationTokenSource();
        if (
            bus.RecordsOf(request.Resource)
                .Any(later =>
                    later.Offset > record.Offset
                    && later.Event is PlatformEvent.ChangeRequested newer
                    && IsSupersededBy(request, newer)
                )
        )
            superseded.Cancel();
        _inProgress[request.Resource] = (record, superseded);
        trace.Add($"deliver {record.Offset}: {request.Operation} {request.Resource} #{request.Cause.Commit.Sequence}");
        try
        {
            await RetryAsync(
                request,
                attempt => RunInSlotAsync(request, () => handle(request, attempt, superseded.Token, cancellationToken)),
                cancellationToken
            );
        }
        finally
        {
            _inProgress.Remove(request.Resource);
        }
    }

    private Task RunInSlotAsync(PlatformEvent.ChangeRequested request, Func<Task> run) =>
        Slots is null ? run() : Slots.RunAsync(request, run);

    private async Task DeliverBlockAsync(BusRecord record, CancellationToken cancellationToken)
    {
        if (record.Event.EventType == EventTypes.NameOf<PlatformEvent.ChangeConfirmed>())
            await reportBlock(record.Event, CancellationToken.None, cancellationToken);
        if (!IsBlockEvent(record))
            return;
        using var superseded = new CancellationTokenSource();
        if (bus.RecordsOf(record.Key).Any(later => later.Offset > record.Offset && IsBlockEvent(later)))
            superseded.Cancel();
        await RetryAsync(
            record.Event,
            _ => reportBlock(record.Event, superseded.Token, cancellationToken),
            cancellationToken
        );
    }

    private static bool IsBlockEvent(BusRecord record) =>
        record.Event is PlatformEvent.ChangeBlocked or PlatformEvent.ChangeUnblocked;

    private async Task RetryAsync(PlatformEvent data, Func<int, Task> handle, CancellationToken cancellationToken)
    {
        var backoff = InitialBackoff;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await handle(attempt);
                return;
            }
            catch (Exception failure)
                when (failure is not SimulatedCrashException && !cancellationToken.IsCancellationRequested)
            {
                trace.Add($"attempt {attempt} of {data.About} failed: {failure.GetType().Name}: {failure.Message}");
                OnFailure?.Invoke(failure);
            }

            await Task.Delay(backoff, clock, cancellationToken);
            backoff = backoff * 2 < MaxBackoff ? backoff * 2 : MaxBackoff;
        }
    }

    private bool IsSupersededBy(PlatformEvent.ChangeRequested request, PlatformEvent.ChangeRequested candidate) =>
        signalsSuperseded
        && (
            request.Cause.Commit.Source == candidate.Cause.Commit.Source
                ? request.Cause.Commit.Sequence < candidate.Cause.Commit.Sequence
                    || (
                        request.Cause.Commit.Sequence == candidate.Cause.Commit.Sequence
                        && request.Approval != candidate.Approval
                    )
                : request.Operation == ChangeOperation.Delete && candidate.Operation != ChangeOperation.Delete
        );
}
