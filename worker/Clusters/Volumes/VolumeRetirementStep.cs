using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters.Volumes;

/// <summary>
/// Empties the removed volumes between two rolling restarts, and releases them when no node uses them. Each pass
/// decides from what the brokers report. See decision 0073.
/// </summary>
internal sealed class VolumeRetirementStep(
    IKafkaAdminProvider kafka,
    LogDirMover mover,
    IKubernetesApi kubernetes,
    ObjectWriter writer,
    OutcomeReporter reporter
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var effects = run.Change?.Effects.OfType<ClusterEffect.RetireVolumes>().ToList() ?? [];
        if (effects.Count == 0)
            return new ClusterStepResult.Continue();
        var isRestarting = run.FindEffect<ClusterEffect.RestartNodes>() is not null || !run.Nodes.IsSettled;
        try
        {
            var leaderless = await ElectMissingLeadersAsync(run, effects, cancellationToken);
            if (leaderless is null && effects.Find(effect => effect.IsUnused) is { } unused)
                return await ReleaseAsync(run, unused, cancellationToken);
            if (isRestarting)
                return new ClusterStepResult.Continue();
            return leaderless is null
                ? await DrainAsync(run, effects[0], cancellationToken)
                : new ClusterStepResult.Wait($"{leaderless} to have a leader");
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            // A restart may be what makes Kafka respond again.
            return isRestarting
                ? new ClusterStepResult.Continue()
                : new ClusterStepResult.Wait($"Kafka to respond ({failure.Message})");
        }
    }

    /// <summary>
    /// The controller considers a replica offline if the start script has moved it. The broker then reports the new
    /// directory, but that starts no election for a partition without another replica.
    /// </summary>
    /// <returns>One of the partitions that had no leader, or null.</returns>
    private async Task<PartitionId?> ElectMissingLeadersAsync(
        ClusterRun run,
        List<ClusterEffect.RetireVolumes> effects,
        CancellationToken cancellationToken
    )
    {
        var finished = effects
            .SelectMany(effect => effect.Brokers)
            .Where(drain => !drain.IsInUse)
            .Select(drain => drain.Broker)
            .ToHashSet();
        if (finished.Count == 0)
            return null;
        var admin = kafka.For(run.Cluster.Key);
        var leaderless = (await admin.DescribeHealthAsync(hasQuorum: false, cancellationToken))
            .Partitions.Where(health => health.IsOffline && finished.Overlaps(health.Partition.Replicas.Take(1)))
            .Select(health => new PartitionId(health.Topic, health.Partition.Id))
            .ToList();
        if (leaderless.Count == 0)
            return null;
        var errors = await admin.ElectPreferredLeadersAsync(leaderless, cancellationToken);
        if (leaderless.Count - errors.Length is > 0 and var elected)
            run.CompletedSteps.Add($"elect the preferred leaders of {Print.Count(elected, "partition")}");
        return leaderless[0];
    }

    private async Task<ClusterStepResult> DrainAsync(
        ClusterRun run,
        ClusterEffect.RetireVolumes effect,
        CancellationToken cancellationToken
    )
    {
        var brokers = effect.Brokers.Where(drain => drain.IsInUse).ToList();
        if (brokers.Select(FindObstacle).FirstOrDefault(reason => reason is not null) is { } obstacle)
            return new ClusterStepResult.Wait(obstacle);
        if (brokers.Count == 0)
            return new ClusterStepResult.Wait($"the nodes to start without {effect.DescribeVolumes()}");

        var plans = brokers
            .Where(drain => !run.LogDirs.IsDrained(PodOf(drain).Uid, drain.Plan!))
            .ToDictionary(drain => drain.Broker, drain => drain.Plan!);
        if (plans.Count > 0)
            return await mover.AdvanceAsync(run, $"empty {effect.DescribeVolumes()}", plans, cancellationToken);

        await mover.FinishAsync(run, cancellationToken);
        foreach (var drain in brokers)
            await kubernetes.RequestRestartAsync(PodOf(drain), "an emptied volume", cancellationToken);
        return new ClusterStepResult.Replan();

        KubeObject PodOf(VolumeDrain drain) =>
            run.Observed.Find(new ObjectKey(ResourceType.Pods, run.Cluster.Key.Namespace, drain.Pod))!;
    }

    private static string? FindObstacle(VolumeDrain drain) =>
        drain switch
        {
            { Plan: null } => $"{drain.Pod} to report its log directories",
            { OfflineDirectory: { } path } => $"{path} of {drain.Pod} to be online; restart or replace that broker",
            { Plan: { IsEmpty: true, BytesWithoutRoom: > 0 } } => $"room for {drain.DescribeShortage()}",
            _ => null,
        };

    private async Task<ClusterStepResult> ReleaseAsync(
        ClusterRun run,
        ClusterEffect.RetireVolumes effect,
        CancellationToken cancellationToken
    )
    {
        // A drain that was reverted before anything had moved leaves its throttle behind.
        if (!effect.Brokers.IsEmpty)
            await mover.FinishAsync(run, cancellationToken);
        var step = $"release {effect.DescribeVolumes()}";
        await reporter.ReportProgressAsync(run.Live, run.ProgressOf(step, 1, 1), cancellationToken);
        var release = VolumeRetirement.PlanRelease(effect, run.Cluster, run.Observed);
        await writer.WriteAndContinueAsync(release, cancellationToken);
        run.CompletedSteps.Add(step);
        run.RecordOnce(release);
        return run.DetectRevertedWrites([release]) is { } wait
            ? new ClusterStepResult.Wait(wait)
            : new ClusterStepResult.Replan();
    }
}
