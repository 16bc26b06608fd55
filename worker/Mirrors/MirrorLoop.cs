using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Runs <see cref="MirrorMonitor"/> for each KafkaMirror that a change has applied.</summary>
internal sealed class MirrorLoop(Func<MirrorMonitor> createMonitor, MirrorMetrics metrics) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("monitor", MirrorKind.Instance.Type) { Interval = TimeSpan.FromSeconds(5) };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && live.Annotation(MetadataKeys.DesiredHash) is not null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        metrics.Set(item.Live);
        var monitor = item.State<StrongBox<MirrorMonitor?>>().Value ??= createMonitor();
        await monitor.ReconcileAsync(item.Live, item.Observed, cancellationToken);
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        metrics.Remove(item.Live);
        return Task.CompletedTask;
    }
}
