using GitOpsKafka.Worker.Runner.Reporting;
using GitOpsKafka.Worker.Scheduling;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>Keeps the number of views in the status up to date. Each viewer has a transaction.</summary>
internal sealed class BannerViewLoop(IKafkaAdminProvider kafka, StatusWriter status) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("count the views of", BannerKind.Instance.Type) { Interval = TimeSpan.FromSeconds(1) };

    public override bool Selects(KubeObject live, ObservedState observed) => live.IsConditionTrue("Ready");

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var current = ResourceJson.Read<Banner>(item.Live.Json).Status!;
        var admin = kafka.For(ResourceKinds.ParentOf(item.Live)!);
        var views = await admin.QueryAsync(TransactionsMessage.Count, cancellationToken);
        if (current.Views != views)
            await status.WriteIfUnchangedAsync(item.Live, current with { Views = views }, cancellationToken);
        return LoopResult.Done;
    }
}
