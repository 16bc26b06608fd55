using GitOpsKafka.Clients.Observers.Groups;
using GitOpsKafka.Core.Kinds.Groups;

namespace GitOpsKafka.Worker.Groups;

/// <summary>
/// Reconciles a KafkaGroup. It applies the resource, configures the group and then resets its offsets.
/// </summary>
internal sealed class GroupController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    IKafkaAdminProvider kafka,
    OffsetResetter resetter,
    PolicyReader policies,
    StatusWriter status
) : ServerObjectController(KafkaGroup.KindName, resources, cache, status)
{
    private static readonly StepResult WaitForReport = new StepResult.Requeue(
        "Progressing",
        "waiting for Kafka to report the new configuration"
    );

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaGroup)desired.Value).ClusterKey;

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (
            run.Change.Effects.OfType<GroupEffect.ConfigureGroup>().FirstOrDefault() is { } removal
            && await policies.DeleteOnlyResourceAsync<KafkaGroup>(
                run,
                _ => (removal, GroupPlanning.KeepConfig),
                cancellationToken
            )
                is { } kept
        )
            return kept;

        return await deleter.DeleteFromParentAsync(run, ConfigureAsync, cancellationToken);

        async Task<bool> ConfigureAsync(ResourceKey cluster, Effect effect)
        {
            var configure = (GroupEffect.ConfigureGroup)effect;
            await kafka.For(cluster).AlterGroupConfigAsync(configure.Group, configure.Changes, cancellationToken);
            return true;
        }
    }

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        GroupStatus.Of(live, health, now);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var group = (KafkaGroup)run.Desired.Value;
        var config = await GroupObserver.ReadConfigAsync(
            kafka.For(group.ClusterKey),
            group,
            run.Resource.Live,
            cancellationToken
        );
        var view = new GroupConfigsView(
            ImmutableDictionary<string, ImmutableSortedDictionary<string, string>>.Empty.Add(group.GroupId, config)
        );
        return (await policies.ObserveAsync(run, group.ClusterKey, cancellationToken)).WithView(group.ClusterKey, view);
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var group = (KafkaGroup)run.Desired.Value;
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return await StallAsync(run, blocked, cancellationToken);

        if (ServerPolicy.Of(group.ClusterKey, observed).IsReadOnly)
        {
            var message = $"group {group.GroupId} is only observed, so it is neither configured nor reset";
            await ReportAsync(run, new Health.Ready(ExternalReasons.Observed, message), cancellationToken);
            return run.Complete(observed);
        }

        if (!await Cache.WasCreatedAsync(group.ClusterKey, cancellationToken))
            return new StepResult.Requeue("ClusterNotFound", $"{group.ClusterKey} does not exist yet");
        if (change?.Effects.OfType<GroupEffect.ConfigureGroup>().FirstOrDefault() is { } configure)
            return await ConfigureAsync(run, configure, cancellationToken);

        var (wait, reset) = await resetter.AdvanceAsync(run, cancellationToken);
        if (wait is not null)
            return wait;

        await Status.WriteAsync(
            run.Resource,
            live => GroupStatus.Settled(live, group, reset, Status.Now),
            cancellationToken
        );
        return run.Resource.Live?.FindTrueCondition("Stalled") is { } stalled
            ? new Outcome.Failed(stalled.Reason, stalled.Message, IsRetried: false)
            : run.Complete(observed);
    }

    private async Task<StepResult> ConfigureAsync(
        ChangeRun run,
        GroupEffect.ConfigureGroup effect,
        CancellationToken cancellationToken
    )
    {
        // A lagging broker described the group.
        if (run.Written<GroupEffect.ConfigureGroup>().Any(written => written.Changes.SequenceEqual(effect.Changes)))
            return WaitForReport;

        // The keys are recorded first, so that they can be removed even if the worker stops after the write.
        var group = (KafkaGroup)run.Desired.Value;
        var admin = kafka.For(group.ClusterKey);
        await admin.ValidateGroupConfigAsync(effect.Group, effect.Changes, cancellationToken);
        var health = new Health.Progressing("Progressing", "the configuration is being changed");
        await Status.WriteAsync(
            run.Resource,
            live =>
                GroupStatus.Of(live, health, Status.Now) with
                {
                    ConfigKeys = GroupPlanning.ManagedKeysOf(group, live),
                },
            cancellationToken
        );
        await admin.AlterGroupConfigAsync(effect.Group, effect.Changes, cancellationToken);
        run.RecordOnce(effect);
        return new StepResult.Replan();
    }
}
