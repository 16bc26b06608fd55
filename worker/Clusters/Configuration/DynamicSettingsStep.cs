using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>Applies dynamic configuration to the running brokers, without a restart.</summary>
internal sealed class DynamicSettingsStep(
    ClusterPlanner planner,
    ClusterReader observer,
    SettingWriter writer,
    SettingReverter reverter,
    StatusWriter status,
    WriteGate gate,
    ClusterLossGuard losses,
    KubernetesEventRecorder events,
    IEventPublisher publisher
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        // Do not query at every step of a rolling restart. A broker that has just stopped may still be listed, and the
        // request would wait for it.
        if (
            !run.AffectsDynamicSettings
            || (
                run.LastSentSettings is not null
                && !run.Nodes.IsSettled
                && !await IsMinIsrUnblockedAsync(run, cancellationToken)
            )
        )
            return new ClusterStepResult.Continue();
        try
        {
            run.LastSnapshot = await planner.WithSettingsAsync(run, cancellationToken);
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            if (run.Nodes.IsSettled)
                return new ClusterStepResult.Wait($"Kafka to respond ({exception.Message})");
            run.LastSentSettings ??= "";
            return new ClusterStepResult.Continue();
        }

        if (await SelectDueChangesAsync(run, cancellationToken) is { Changes.IsEmpty: false } due)
            return await SendAsync(run, due, cancellationToken);
        run.AreSettingsApplied = run.MinIsrWaitReason is null;
        if (run.AreSettingsApplied && run.Live is { } live)
            await status.WriteRecordAsync(live, PendingSettings.Field, _ => null, cancellationToken);
        run.LastSentSettings ??= "";
        return new ClusterStepResult.Continue();
    }

    /// <summary>
    /// Returns whether a deferred change of <c>min.insync.replicas</c> may now be applied. A rolling restart takes
    /// hours, or days if it is paused. Producers may be waiting for the new value, so it is applied as early as
    /// possible.
    /// </summary>
    private async Task<bool> IsMinIsrUnblockedAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.MinIsrWaitReason is null)
            return false;
        var reason = await FindMinIsrWaitReasonAsync(run, cancellationToken);
        run.MinIsrWaitReason = reason ?? run.MinIsrWaitReason;
        return reason is null;
    }

    /// <summary>
    /// Returns the changes to send now, which exclude <c>min.insync.replicas</c> if it must be deferred.
    /// </summary>
    private async Task<ClusterEffect.Reconfigure?> SelectDueChangesAsync(
        ClusterRun run,
        CancellationToken cancellationToken
    )
    {
        var effect = SettingFiles.ForRunningBrokers(run.FindEffect<ClusterEffect.Reconfigure>(), run.Nodes);
        run.MinIsrWaitReason =
            effect?.Changes.Any(IsMinIsr) == true ? await FindMinIsrWaitReasonAsync(run, cancellationToken) : null;
        return effect is null || run.MinIsrWaitReason is null
            ? effect
            : new ClusterEffect.Reconfigure(effect.Changes.RemoveAll(IsMinIsr));
    }

    private static bool IsMinIsr(SettingChange change) => change.Name == MoveThrottle.MinInSyncReplicas;

    /// <summary>
    /// Checks whether <c>min.insync.replicas</c> may change. Each change clears the eligible leader replicas, so a
    /// partition without an in-sync replica would get no leader even after its broker returns. The change therefore
    /// waits while such a partition exists, which happens during a rolling restart if a partition has a single replica.
    /// Source: KIP-966.
    /// </summary>
    /// <returns>The reason to wait; null if the value may change.</returns>
    private async Task<string?> FindMinIsrWaitReasonAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var observedHealth = await observer.ObserveHealthAsync(run.Cluster, run.Observed, cancellationToken);
        if (observedHealth is not Observed<KafkaHealthView>.Known known)
            return "Kafka to report which replicas are in "
                + $"sync{(observedHealth is Observed<KafkaHealthView>.Unknown unknown ? $" ({unknown.Reason})" : "")}";
        var serving = run
            .Nodes.Nodes.Where(node => node is { IsBroker: true, Pod.IsReady: true, Pod.IsTerminating: false })
            .Select(node => node.NodeId)
            .ToHashSet();
        return
            known
                .Value.WithoutCanary()
                .Partitions.Where(health => LacksInSyncReplica(health.Partition, serving))
                .Select(health => $"{health}")
                .Min(StringComparer.Ordinal)
                is { } unavailable
            ? $"a replica of {unavailable} to be in sync before {MoveThrottle.MinInSyncReplicas} changes"
            : null;
    }

    /// <summary>
    /// Returns whether a partition has no in-sync replica on a serving broker. Kafka still lists a broker that has just
    /// begun to terminate. Before the features of Kafka 4.2 there are no eligible leader replicas to clear: the last
    /// replica stays in sync although it is no longer the leader.
    /// </summary>
    private static bool LacksInSyncReplica(PartitionView partition, HashSet<int> serving) =>
        partition.InSyncReplicas.IsEmpty
        || (partition.Leader is not null && !partition.InSyncReplicas.Any(serving.Contains));

    /// <summary>
    /// Sends the configuration. Brokers apply it asynchronously, so the same change is not sent again immediately.
    /// </summary>
    private async Task<ClusterStepResult> SendAsync(
        ClusterRun run,
        ClusterEffect.Reconfigure effect,
        CancellationToken cancellationToken
    )
    {
        var description = effect.Describe();
        if (run.LastSentSettings == description)
        {
            run.LastSentSettings = "";
            return new ClusterStepResult.Wait($"the brokers to apply the change ({description})");
        }

        // The reconciler may not have seen a retention that someone has raised directly in Kafka.
        await losses.RequireAsync(run, cancellationToken);
        run.DeletesRecordsSooner |= effect.Changes.Any(change =>
            CleanupWrites.DeletesSooner(change, run.Cluster, run.Request.Deltas)
        );
        if (run.DeletesRecordsSooner && !effect.Changes.All(IsMinIsr))
        {
            await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);

            // A broker may have stopped while the gate waited for the reconciler.
            if (effect.Changes.Any(IsMinIsr) && await FindMinIsrWaitReasonAsync(run, cancellationToken) is not null)
                return new ClusterStepResult.Replan();
        }

        try
        {
            await writer.WriteAsync(run.Cluster.Key, effect, cancellationToken);
        }
        catch (ServerApiException exception) when (SettingReverter.IsRejection(exception))
        {
            throw await reverter.RevertAsync(run, run.Observed, effect, exception, cancellationToken);
        }

        run.LastSentSettings = description;
        if (run.RecordOnce(description))
        {
            // The outcome lists the write too, but it may follow days later, or come from another worker.
            if (!run.Request.Effects.Any(requested => requested.Describes(effect)))
                await publisher.PublishAsync([run.ProgressOf(description, 0, 1)], CancellationToken.None);
            await events.RecordAsync(run.Live, "SettingsTold", description, isWarning: false, cancellationToken);
        }

        return new ClusterStepResult.Replan();
    }
}
