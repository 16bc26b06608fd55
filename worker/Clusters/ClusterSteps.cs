using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Configuration;
using GitOpsKafka.Worker.Clusters.Growth;
using GitOpsKafka.Worker.Clusters.Healing;
using GitOpsKafka.Worker.Clusters.Listeners;
using GitOpsKafka.Worker.Clusters.Migration;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Quorums;
using GitOpsKafka.Worker.Clusters.Replication;
using GitOpsKafka.Worker.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Security;
using GitOpsKafka.Worker.Clusters.Upgrades;
using GitOpsKafka.Worker.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>The steps of a cluster change. A step runs only when all earlier steps have nothing to do.</summary>
internal static class ClusterSteps
{
    /// <summary>Registers each <see cref="IClusterStep"/>, in the order in which they run.</summary>
    public static IServiceCollection AddClusterSteps(this IServiceCollection services) =>
        services
            // A repair depends only on the live resource, and every other step may be waiting for it.
            .AddStep<VolumeGrowthStep>()
            .AddStep<RemountStep>()
            .AddStep<NodeReplacementStep>()
            // The checks come before other writes, so that a rejected change leaves objects that nodes can start with.
            .AddStep<DowngradeGuard>()
            .AddStep<RecentRequestStep>()
            .AddStep<SettingValidationStep>()
            .AddStep<RouteApiStep>()
            .AddStep<PreflightStep>()
            .AddStep<AdmissionCheckStep>()
            // The previous broker count cannot be derived after the StatefulSet has been updated.
            .AddStep<ScalingRecordStep>()
            // Neither can the previous security after the resource has been updated.
            .AddStep<SecurityRecordStep>()
            // After a loss of the status, only the previous spec lists the quotas that the change removes.
            .AddStep<QuotaRecordStep>()
            // The controllers that the brokers know cannot be derived after the ConfigMaps have been updated.
            .AddStep<BootstrapRestartStep>()
            // The levels with which a pod has started cannot be derived after the resource has been updated.
            .AddStep<LogLevelMarkStep>()
            // Nor can the pods that need only another CPU be derived after the StatefulSet has been updated.
            .AddStep<ResizeMarkStep>()
            // Every later step works toward the written objects. A write restarts no pod.
            .AddStep<ApplyObjectsStep>()
            // The nodes of a failed migration may never become ready, so its rollback waits for no later step.
            .AddStep<MigrationRollbackStep>()
            // Both help in an incident, so they do not wait for the steps that need healthy nodes.
            .AddStep<LogLevelStep>()
            .AddStep<QuotaStep>()
            // More CPU helps the slow steps, and several of them wait until all pods have the newest revision.
            .AddStep<ResizeStep>()
            // A new controller must be running before it can vote, and restarts rely on the final quorum.
            .AddStep<QuorumMembershipStep>()
            // The controllers of a reverted split may never become ready.
            .AddStep<SplitRollbackStep>()
            // A node whose volume is full cannot restart or receive replicas.
            .AddStep<VolumeExpansionStep>()
            // Dynamic configuration needs no restart, so it does not wait for the slow steps.
            .AddStep<DynamicSettingsStep>()
            // Brokers that leave are drained first, so that they are not restarted only to be removed.
            .AddStep<BrokerDrainStep>()
            // The restarts wait for every node, so the repair of a lost one comes first.
            .AddStep<UrgentMoveStep>()
            // A volume that was never used is released before any node restarts to mount it.
            .AddStep<VolumeRetirementStep>()
            .AddStep<AddressStep>()
            // A restart would otherwise interrupt the groups whose offsets have one replica.
            .AddStep<InternalTopicStep>()
            .AddStep<RollingRestartStep>()
            // Restarts move the partition leaders.
            .AddStep<LeaderElectionStep>()
            // No pod mounts them after the restarts.
            .AddStep<CertificateCleanupStep>()
            // Partitions move to new brokers only when all nodes are ready, so that no restart interrupts a copy.
            .AddStep<RebalanceStep>()
            // A security change or a migration enters its next phase when all other work is done.
            .AddStep<SecurityStep>()
            .AddStep<MigrationStep>()
            // Finalizing prevents a downgrade, so it requires that every node runs the new release. Only one of these
            // steps applies to a cluster: the first to KRaft and the second to ZooKeeper.
            .AddStep<FinalizeUpgradeStep>()
            .AddStep<FinalizeProtocolStep>();

    /// <summary>Also registers the step under its own type, because some steps call others.</summary>
    private static IServiceCollection AddStep<TStep>(this IServiceCollection services)
        where TStep : class, IClusterStep =>
        services.AddSingleton<TStep>().AddSingleton<IClusterStep>(provider => provider.GetRequiredService<TStep>());
}
