using GitOpsKafka.Controllers.LogLevels;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Connect;

/// <summary>
/// Gives running Connect workers the log levels of their spec. One request reaches all workers, and it is repeated for
/// each new pod, which may have started with an outdated file.
/// </summary>
internal sealed class WorkerLogLevelLoop(IConnectApiProvider connects, LogLevelRecorder recorder) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("set the log levels of", ResourceKinds.Connects) { Interval = TimeSpan.FromSeconds(5) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        if (ResourceJson.TryRead<KafkaConnect>(item.Live.Json) is not { } connect)
            return LoopResult.Done;
        var levels = Logging.LevelsOf(connect.Spec.Logging);
        var outdated = item
            .Observed.InNamespace(ResourceType.Pods, connect.Metadata.Namespace)
            .Where(pod => pod.Label(MetadataKeys.Cluster) == ConnectRenderer.LabelOf(connect.Metadata.Name))
            .Select(pod => new PodLogLevels(pod, levels))
            .Where(pod => !pod.IsRecorded)
            .ToList();
        foreach (var pod in outdated)
            await recorder.BeginAsync(pod, cancellationToken);
        outdated.RemoveAll(pod => !pod.IsRunning);
        if (outdated.Count == 0)
            return LoopResult.Done;

        using var writes = WriteScope.Begin(item.Resource);
        try
        {
            // The level of the root replaces all others.
            foreach (var (name, level) in levels.DefaultIfEmpty(new(Logging.RootLogger, LoggerLevel.Info)))
                await connects.For(connect.Key).SetLoggerAsync(name, level, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            await recorder.ReportAsync(item.Live, failure, cancellationToken);
            return LoopResult.Retry;
        }

        foreach (var pod in outdated)
            await recorder.CompleteAsync(pod, cancellationToken);
        return LoopResult.Done;
    }
}
