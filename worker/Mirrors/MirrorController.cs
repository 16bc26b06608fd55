using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Worker.Connectors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Reconciles a KafkaMirror. It applies the resource, waits until <see cref="MirrorLoop"/> has written the Secret, and
/// then configures the connectors in Kafka Connect.
/// </summary>
internal sealed class MirrorController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    StatusWriter status,
    IConnectApiProvider connects,
    ConnectorRestarter restarts,
    IKafkaAdminProvider kafka
) : DependentController(resources, cache)
{
    private const string WaitingForSecret = nameof(WaitingForSecret);

    public override string Kind => KafkaMirror.KindName;

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaMirror)desired.Value).ConnectKey;

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        deleter.DeleteWithFinalizerAsync(
            run,
            connect => connects.For(connect).DescribeConnectorsAsync(cancellationToken),
            cancellationToken
        );

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(
            run.Resource,
            live => MirrorStatus.Read(live).WithHealth(live, health, status.Now),
            cancellationToken
        );

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        MissingParent.HealthOf(live, observed) is { } health
            ? MirrorStatus.Read(live).WithHealth(live, health, now)
            : null;

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connect = ParentOf(run.Desired);
        var views = await connects.For(connect).DescribeConnectorsAsync(cancellationToken);
        var observed = run.Resource.ToObservedState().WithView(connect, new MirrorConnectorViews(views));
        return await restarts.ObserveAsync(run, observed, cancellationToken);
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var mirror = (KafkaMirror)run.Desired.Value;
        var secret = MirrorSecret.NameOf(mirror.Metadata.Name);
        var live = observed.Find(run.Desired.Manifest.Key);
        var current = MirrorStatus.Read(live);
        if (current.Connection is not { } connection)
            return new StepResult.Requeue(WaitingForSecret, current.ConnectionError ?? $"generating Secret {secret}");

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked);
        if (
            !run.RevertsDrift
            && change?.Effects.Any(SelectsTopics) == true
            && await FindInheritedLossAsync(mirror, connection, observed, cancellationToken) is { } loss
        )
            return new StepResult.Requeue(MirrorChecks.RetentionTooShort, loss);
        var connect = connects.For(mirror.ConnectKey);
        try
        {
            var write = () => ConnectorWriter.WriteAsync(connect, run, change?.Effects ?? [], cancellationToken);
            if (await restarts.WriteAsync(run, observed, write, cancellationToken) is { } step)
                return step;
        }
        catch (ServerApiException rejection)
            when (rejection.Message.Contains(MirrorSecret.RevisionKeyOf(connection.Revision), StringComparison.Ordinal))
        {
            return new StepResult.Requeue(
                WaitingForSecret,
                $"the workers of {mirror.ConnectKey} cannot read the current Secret {secret} yet; its spec.secrets "
                    + "must list that Secret, and the kubelet can take a minute or two to update it"
            );
        }

        var views = await connect.DescribeConnectorsAsync(cancellationToken);
        if (!MirrorConnectors.AreApplied(MirrorConnectors.Of(mirror, connection), views))
            return ConnectorWriter.WaitUntilApplied(mirror.ConnectKey);
        await status.WriteAsync(
            run.Resource,
            latest => MirrorStatus.Read(latest).WithConnectors(latest, views, 0, isRestarted: false, status.Now),
            cancellationToken
        );
        return run.Complete(observed);
    }

    private static bool SelectsTopics(Effect effect) =>
        effect is ConnectorEffect.CreateConnector
        || (
            effect is ConnectorEffect.ConfigureConnector edit
            && edit.Changed.Any(key => key is "topics" or "topics.exclude")
        );

    /// <inheritdoc cref="MirrorRetention.FindInheritedLoss"/>
    private async Task<string?> FindInheritedLossAsync(
        KafkaMirror mirror,
        MirrorConnection connection,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var key = ResourceKey.Of(KafkaCluster.KindName, mirror.Metadata.Namespace, connection.Target);
        if (
            MirrorRetention.UsesTargetDefaults(mirror)
            || await Cache.FindAsync(key, cancellationToken) is not { } live
            || ThrowawayClusters.AllowsLoss(live)
            || ResourceJson.TryRead<KafkaCluster>(live.Json) is not { } target
        )
            return null;
        var inSource = await MirrorRetentionReader.ReadAsync(kafka.For(mirror.SourceKey), null, cancellationToken);
        var inTarget = await MirrorRetentionReader.ReadAsync(kafka.For(key), null, cancellationToken);
        var running = observed
            .ViewsOf<MirrorConnectorViews>()[mirror.ConnectKey]
            .ByName.GetValueOrDefault(MirrorConnectors.SourceNameOf(mirror.Metadata.Name));
        return MirrorRetention.FindInheritedLoss(mirror, connection, target, inSource, inTarget, running);
    }
}
