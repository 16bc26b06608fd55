using System.Collections.Immutable;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Configuration;
using GitOpsKafka.Controllers.Clusters.Growth;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Clusters.Listeners;
using GitOpsKafka.Controllers.Clusters.Migration;
using GitOpsKafka.Controllers.Clusters.Nodes;
using GitOpsKafka.Controllers.Clusters.Quorums;
using GitOpsKafka.Controllers.Clusters.Replication;
using GitOpsKafka.Controllers.Clusters.Rolling;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Security;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Clusters.Volumes;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>The steps of a cluster change. A step runs only when all earlier steps have nothing to do.</summary>
internal sealed class ClusterSteps(
    VolumeGrowthStep growVolumes,
    RemountStep remountVolumes,
    NodeReplacementStep replaceNode,
    DowngradeGuard downgradeGuard,
    RecentRequestStep requireRecentRequest,
    SettingValidationStep validateSettings,
    RouteApiStep checkRouteApi,
    PreflightStep checkObjects,
    AdmissionCheckStep checkAdmission,
    ScalingAnnotationStep recordScaling,
    SecurityRecordStep recordSecurity,
    BootstrapRestartStep recordBootstrapRestarts,
    LogLevelMarkStep markLogLevels,
    ApplyObjectsStep applyObjects,
    MigrationRollbackStep rollBackMigration,
    LogLevelStep setLogLevels,
    QuotaStep setQuotas,
    QuorumMembershipStep changeVoters,
    SplitRollbackStep rollBackSplit,
    VolumeExpansionStep expandVolumes,
    DynamicSettingsStep applyDynamicSettings,
    BrokerDrainStep drainBrokers,
    UrgentMoveStep moveUrgently,
    VolumeRetirementStep retireVolumes,
    AddressStep awaitAddresses,
    InternalTopicStep replicateInternalTopics,
    RollingRestartStep restartNodes,
    LeaderElectionStep electLeaders,
    CertificateCleanupStep deleteCertificates,
    RebalanceStep rebalance,
    SecurityStep convertSecurity,
    MigrationStep migrate,
    FinalizeUpgradeStep finalizeUpgrade,
    FinalizeProtocolStep finalizeProtocol
)
{
    public ImmutableArray<IClusterStep> InOrder { get; } =
    [
        // A repair depends only on the live resource, and every other step may be waiting for it.
        growVolumes,
        remountVolumes,
        replaceNode,
        // The checks come before other writes, so that a rejected change leaves objects that nodes can start with.
        downgradeGuard,
        requireRecentRequest,
        validateSettings,
        checkRouteApi,
        checkObjects,
        checkAdmission,
        // The previous broker count cannot be derived after the StatefulSet has been updated.
        recordScaling,
        // Neither can the previous security after the resource has been updated.
        recordSecurity,
        // The controllers that the brokers know cannot be derived after the ConfigMaps have been updated.
        recordBootstrapRestarts,
        // The levels with which a pod has started cannot be derived after the resource has been updated.
        markLogLevels,
        // Every later step works toward the written objects. A write restarts no pod.
        applyObjects,
        // The nodes of a failed migration may never become ready, so its rollback waits for no later step.
        rollBackMigration,
        // Both help in an incident, so they do not wait for the steps that need healthy nodes.
        setLogLevels,
        setQuotas,
        // A new controller must be running before it can vote, and restarts rely on the final quorum.
        changeVoters,
        // The controllers of a reverted split may never become ready.
        rollBackSplit,
        // A node whose volume is full cannot restart or receive replicas.
        expandVolumes,
        // Dynamic configuration needs no restart, so it does not wait for the slow steps.
        applyDynamicSettings,
        // Brokers that leave are drained first, so that they are not restarted only to be removed.
        drainBrokers,
        // The restarts wait for every node, so the repair of a lost one comes first.
        moveUrgently,
        // A volume that was never used is released before any node restarts to mount it.
        retireVolumes,
        awaitAddresses,
        // A restart would otherwise interrupt the groups whose offsets have one replica.
        replicateInternalTopics,
        restartNodes,
        // Restarts move the partition leaders.
        electLeaders,
        // No pod mounts them after the restarts.
        deleteCertificates,
        // Partitions move to new brokers only when all nodes are ready, so that no restart interrupts a copy.
        rebalance,
        // A security change or a migration enters its next phase when all other work is done.
        convertSecurity,
        migrate,
        // Finalizing prevents a downgrade, so it requires that every node runs the new release. Only one of these
        // steps applies to a cluster: the first to KRaft and the second to ZooKeeper.
        finalizeUpgrade,
        finalizeProtocol,
    ];
}
