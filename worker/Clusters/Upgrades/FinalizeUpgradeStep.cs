using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Worker.Clusters.Operations;

namespace GitOpsKafka.Worker.Clusters.Upgrades;

/// <summary>
/// Raises the feature levels of a cluster after an upgrade in one request, like <c>kafka-features.sh upgrade
/// --release-version</c>. It completes only when the status shows the new version, because the next change may be a
/// downgrade and is validated against the status.
/// </summary>
internal sealed class FinalizeUpgradeStep(
    IKafkaAdminProvider kafka,
    MetadataFactsCache metadataCache,
    ClusterOperations operations,
    TimeProvider time
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.Finalize>() is not { IsProtocolUpgrade: false } effect)
            return new ClusterStepResult.Continue();
        try
        {
            return await RaiseFeaturesAsync(run, effect, cancellationToken);
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            // This includes a node that does not support a level, because its registration may only be late.
            return new ClusterStepResult.Wait($"Kafka to respond ({exception.Message})");
        }
    }

    private async Task<ClusterStepResult> RaiseFeaturesAsync(
        ClusterRun run,
        ClusterEffect.Finalize effect,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(run.Cluster.Key);
        if (
            (await admin.DescribeClusterAsync(cancellationToken)).ClusterId
            != KnownClusterId.Of(run.Cluster, run.Live!.Uid, run.Observed)
        )
            return new ClusterStepResult.Wait(
                "the cluster's address to reach this cluster (a different Kafka cluster responds there)"
            );
        var features = await admin.DescribeFeaturesAsync(cancellationToken);
        var version = KafkaVersions.Find(run.Cluster.Spec.Version)!;
        var levels = FinalizeReadiness.FeaturesToRaise(version, MetadataVersions.LevelOf(effect.To)!.Value, features);
        if (levels.IsEmpty)
        {
            run.IsFinalizing = true;
            metadataCache.Set(run.Live!.Uid, features, run.Nodes);
            return new ClusterStepResult.Wait($"the status to report metadata version {effect.To}");
        }

        if (
            run.Cluster.Spec.Upgrade.Soak is { } soak
            && FinalizeReadiness.WaitReason(run.Nodes, DurationText.Parse(soak), time.GetUtcNow()) is { } soakWait
        )
            return ClusterStepResult.Wait.ForSoak(soakWait, "spec.upgrade.soak");
        if (
            FinalizeReadiness.WaitReason(
                run.Cluster,
                run.Nodes,
                levels,
                features,
                (await admin.DescribeHealthAsync(hasQuorum: true, cancellationToken)).WithoutCanary()
            ) is
            { } reason
        )
            return new ClusterStepResult.Wait(reason) { Progress = reason };
        if (await operations.StartFinalizationAsync(run, version.Text, cancellationToken) is { } wait)
            return wait;
        await UpgradeAsync(run, levels, cancellationToken);
        run.IsFinalizing = true;
        run.CompletedSteps.Add($"{effect.Describe()}; {Describe(levels)}");
        return new ClusterStepResult.Replan();
    }

    /// <summary>
    /// Kafka requires that even a removed controller supports the new levels. The worker connects to the controllers
    /// only after a failure, because most clusters have never removed one.
    /// </summary>
    private async Task UpgradeAsync(
        ClusterRun run,
        ImmutableSortedDictionary<string, int> levels,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(run.Cluster.Key);
        try
        {
            await admin.UpgradeFeaturesAsync(levels, validateOnly: false, cancellationToken);
        }
        catch (ServerApiException failure)
            when (failure.Code == IKafkaFeatures.UnsupportedLevel && !run.AreRemovedControllersRefreshed)
        {
            var clusterId = KnownClusterId.Of(run.Cluster, run.Live!.Uid, run.Observed)!;
            var quorum = MigrationEndpoints.QuorumOf(run.Cluster, clusterId, run.Observed);
            foreach (var id in await admin.RefreshRemovedControllersAsync(quorum, cancellationToken))
                run.CompletedSteps.Add($"update the registration of the removed controller {id}");
            run.AreRemovedControllersRefreshed = true;
            await admin.UpgradeFeaturesAsync(levels, validateOnly: false, cancellationToken);
        }
    }

    private static string Describe(ImmutableSortedDictionary<string, int> levels) =>
        string.Join(", ", levels.Select(level => $"{level.Key}={level.Value}"));
}
