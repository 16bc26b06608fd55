using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Worker.LogLevels;

namespace GitOpsKafka.Worker.Connect;

/// <summary>
/// Reconciles a KafkaConnect. It writes the generated objects and waits until Kubernetes has rolled out the Connect
/// workers. Each step observes the live state again, so the change can be killed and restarted at any point.
/// </summary>
internal sealed class ConnectController(
    IEnumerable<IMountCleaner> cleaners,
    UncachedObserver observer,
    WorkerImageReader images,
    ObjectWriter writer,
    IConnectApiProvider connects,
    LogLevelRecorder logLevels,
    OutcomeReporter reporter
) : IKindController
{
    /// <summary>The maximum time without progress. Pulling an image and downloading plugins can take long.</summary>
    private static readonly RolloutDeadline Deadline = new(TimeSpan.FromMinutes(10));

    public string Kind => KafkaConnect.KindName;

    public async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connect = (KafkaConnect)run.Desired.Value;
        var hasDownloads = connect.Spec.Plugins.Count > 0 || connect.Spec.Metrics is { JmxExporter: true };
        var includesPods = hasDownloads || connect.Spec.Logging is not null || run.Requests<SetLogLevels>();
        var observed = await observer.ObserveAsync(
            ConnectReferences.KeysOf(connect).Append(connect.Key),
            includesPods ? ConnectRenderer.Types.Add(ResourceType.Pods) : ConnectRenderer.Types,
            connect.Metadata.Namespace,
            ConnectRenderer.SelectorOf(connect.Key),
            cancellationToken
        );
        observed = await images.AddToAsync(observed, cancellationToken);
        if (UnmanagedResources.IsSuperseded(run.Desired, observed))
            return new Outcome.Superseded(0);
        var change = run.Plan(observed);
        // The request comes from an outdated view, and its failure would make running workers look stalled.
        if (
            change is { Blocked: not null, Operation: ChangeOperation.Update }
            && run.Request.Operation == ChangeOperation.Create
            && observed.Find(run.Desired.Manifest.Key)?.Annotation(MetadataKeys.DesiredHash) != run.Desired.Hash
        )
            return new Outcome.Superseded(0);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked, isRetried: blocked.Code == TerminatingResources.Code);
        var live = observed.Find(run.Desired.Manifest.Key);
        var writes = (change?.Effects ?? []).OfType<Effect.ApplyObject>().ToList();
        if (writes.Count > 0)
        {
            await writer.Preflight.CheckAsync(run, writes, cancellationToken);
            if (await logLevels.BeginAsync(live, change, cancellationToken))
                return new StepResult.Replan();
            await WriteAsync(run, writes, observed, cancellationToken);
            return run.DetectRevertedWrites(writes) is { } reverted ? WaitFor(reverted) : new StepResult.Replan();
        }

        var levels = change?.Effects.OfType<SetLogLevels>().SingleOrDefault();
        if (levels is not null && await SetLevelsAsync(run, levels, cancellationToken) is { } waitingFor)
            return WaitFor(waitingFor);
        if (includesPods)
            await logLevels.CompleteAsync(live, levels?.Pods ?? [], observed, cancellationToken);

        var workers = observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key));
        // If the workers do not exist, one of their inputs is missing. The status names it, and the reconciler requests
        // the change again when it exists.
        if (workers is null || ConnectStatus.AreRolledOut(connect, workers))
            return run.Complete(observed);
        return WaitFor($"the Connect workers: {ConnectStatus.Describe(connect, workers)}");
    }

    public async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await writer.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>Records the wait for the loop that writes the status.</summary>
    public Task ReportAsync(Run run, Health health, CancellationToken cancellationToken)
    {
        if (health is Health.Progressing)
            reporter.ReportWaiting(run.Request.Resource, health.Message);
        return Task.CompletedTask;
    }

    private static StepResult.Requeue WaitFor(string waitingFor) =>
        StepResult.Requeue.ForRollout(waitingFor, progress: waitingFor, Deadline);

    /// <summary>One request reaches all workers.</summary>
    /// <returns>A phrase that follows "waiting for"; null if the levels are set.</returns>
    private async Task<string?> SetLevelsAsync(ChangeRun run, SetLogLevels effect, CancellationToken cancellationToken)
    {
        try
        {
            // The level of the root replaces all others.
            foreach (
                var (name, level) in effect.Pods[0].Levels.DefaultIfEmpty(new(Logging.RootLogger, LoggerLevel.Info))
            )
                await connects.For(run.Desired.Key).SetLoggerAsync(name, level, cancellationToken);
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            await logLevels.ReportAsync(run.Resource.Live, failure, cancellationToken);
            return $"Kafka Connect to accept the log levels ({failure.Message})";
        }

        run.RecordOnce(effect);
        return null;
    }

    private async Task WriteAsync(
        ChangeRun run,
        IEnumerable<Effect.ApplyObject> writes,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        foreach (var effect in writes)
        {
            foreach (var cleaner in cleaners)
                await cleaner.CleanAsync(run, observed.Find(effect.Desired.Key), effect.Desired, cancellationToken);
            var isPlanCurrent = await writer.WriteAndContinueAsync(effect, cancellationToken);
            run.RecordOnce(effect);
            if (!isPlanCurrent)
                break;
        }
    }
}
