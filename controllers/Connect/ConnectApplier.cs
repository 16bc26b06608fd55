using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Connect;

/// <summary>
/// Reconciles a KafkaConnect. It writes the generated objects and waits until Kubernetes has rolled out the Connect
/// workers. Each pass observes the live state again, so the applier can be killed and restarted at any point.
/// </summary>
internal sealed class ConnectApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    ProgressDeadlineFactory deadlines,
    OutcomeReporter reporter
) : IApplier
{
    /// <summary>The maximum time without progress. Pulling an image and downloading plugins can take long.</summary>
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromMinutes(10);

    public string Kind => KafkaConnect.KindName;

    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var (run, connect, deadline) = (
            new ChangeRun(request, desired),
            (KafkaConnect)desired.Value,
            deadlines.Start(ProgressTimeout)
        );
        while (true)
        {
            deadline.BeginObservation();
            var observed = await observer.ObserveConnectAsync(connect, stoppingToken);
            if (UnmanagedResources.IsSuperseded(desired, observed))
                return new Outcome.Superseded(0);
            var change = run.Plan(observed);
            if (change?.Blocked is { } blocked)
                return new Outcome.Failed(
                    blocked.Code,
                    blocked.Explanation,
                    IsRetried: blocked.Code == TerminatingResources.Code
                );
            var writes = (change?.Effects ?? []).OfType<Effect.ApplyObject>().ToList();
            await WriteAsync(run, writes, stoppingToken);
            var revertedWrites = writes.Count == 0 ? null : run.DetectRevertedWrites(writes);
            if (writes.Count > 0 && revertedWrites is null)
                continue;
            var workers = observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key));
            // If the workers do not exist, one of their inputs is missing. The status names it, and the reconciler
            // requests the change again when it exists.
            if (revertedWrites is null && (workers is null || ConnectStatus.AreRolledOut(connect, workers)))
                return SuccessOutcome.For(request.ChangeId, run.CompletedSteps, observed.Find(desired.Manifest.Key));
            if (supersededToken.IsCancellationRequested)
                return new Outcome.Superseded(0);
            var waitingFor = revertedWrites ?? $"the Connect workers: {ConnectStatus.Describe(connect, workers)}";
            reporter.ReportWaiting(connect.Key, waitingFor);
            if (!await deadline.WaitAsync(waitingFor, stoppingToken))
                return new Outcome.Failed(
                    "DeadlineExceeded",
                    $"no progress for {deadline.Timeout} while waiting for {waitingFor}",
                    IsRetried: true
                );
        }
    }

    private async Task WriteAsync(
        ChangeRun run,
        IEnumerable<Effect.ApplyObject> writes,
        CancellationToken cancellationToken
    )
    {
        foreach (var effect in writes)
        {
            var isPlanCurrent = await writer.WriteAndContinueAsync(effect, cancellationToken);
            if (!run.CompletedSteps.Contains(effect.Describe()))
                run.CompletedSteps.Add(effect.Describe());
            if (!isPlanCurrent)
                break;
        }
    }
}
