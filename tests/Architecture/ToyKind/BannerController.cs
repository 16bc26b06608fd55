using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Removing;
using GitOpsKafka.Worker.Runner.Reporting;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>Reconciles a Banner. It applies the resource and then writes its text to the notice board.</summary>
internal sealed class BannerController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    DeletionGate gate,
    StatusWriter status,
    NoticeBoards boards,
    OperationRunner operations
) : DependentController(resources, cache)
{
    public override string Kind => Banner.KindName;

    public override ResourceKey ParentOf(DesiredResource desired) => ((Banner)desired.Value).ClusterKey;

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        deleter.DeleteFromParentAsync(
            run,
            async (cluster, effect) =>
            {
                // The clients of Kafka, Connect and registries call the gate themselves. A new client does not.
                var name = ((BannerEffect.RemoveBanner)effect).Name;
                await gate.RequireAsync(new Destruction(BannerKind.BannerType, name, cluster), cancellationToken);
                return boards.Remove(cluster, name);
            },
            cancellationToken
        );

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => StatusOf(live, health, status.Now), cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        MissingParent.HealthOf(live, observed) is { } health ? StatusOf(live, health, now) : null;

    protected override Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var cluster = ParentOf(run.Desired);
        return Task.FromResult(run.Resource.ToObservedState().WithView(cluster, boards.Read(cluster)));
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        // The cluster may be in the same commit. MissingParentLoop reports a banner as not ready until it exists.
        var cluster = ParentOf(run.Desired);
        if (await Cache.GetParentAsync(cluster, cancellationToken) is null)
            return new StepResult.Requeue(ReconcileProgress.ClusterNotFound, $"{cluster} does not exist yet");

        foreach (var effect in run.Plan(observed)?.Effects.OfType<BannerEffect.ShowBanner>() ?? [])
        {
            boards.Show(cluster, effect.Name, effect.Text);
            run.RecordOnce(effect);
        }

        if (await BannerFlash.Instance.AdvanceAsync(run, operations, boards, cancellationToken) is { } step)
            return step;

        await ReportAsync(run, new Health.Ready("BannerShown", "the banner is on the board"), cancellationToken);
        return run.Complete(observed);
    }

    private BannerStatus StatusOf(KubeObject live, Health health, DateTimeOffset now)
    {
        var banner = ResourceJson.Read<Banner>(live.Json);
        return new BannerStatus
        {
            ObservedGeneration = live.Generation,
            Conditions = Conditions.Next(banner.Status?.Conditions ?? [], health, live.Generation, now),
            Commit = live.Annotation(MetadataKeys.Commit),
            Views = banner.Status?.Views,
            Text = boards.Read(banner.ClusterKey).Texts.GetValueOrDefault(banner.Metadata.Name),
        };
    }
}
