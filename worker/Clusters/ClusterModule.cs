using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Worker.Clusters.Automation;
using GitOpsKafka.Worker.Clusters.Canary;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Configuration;
using GitOpsKafka.Worker.Clusters.Healing;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Migration;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Clusters.Quorums;
using GitOpsKafka.Worker.Clusters.Replication;
using GitOpsKafka.Worker.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Security;
using GitOpsKafka.Worker.Clusters.Teardowns;
using GitOpsKafka.Worker.Clusters.Upgrades;
using GitOpsKafka.Worker.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Registers the services that reconcile KafkaClusters.</summary>
internal static class ClusterModule
{
    public static IServiceCollection AddClusterModule(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddKindController<ClusterController>()
            .AddCertificates(configuration.GetSection(CertificateOptions.Section))
            .AddHealthChecking(configuration.GetSection(HealthOptions.Section))
            .AddCanary()
            .AddSingleton<SlaHistoryStore>()
            .AddSingleton<SlaEvaluator>()
            .AddSingleton<SlaMetrics>()
            .AddSingleton<PauseGate>()
            .AddLoop<SlaHistoryLoop>()
            .AddAutomation()
            .AddSingleton<ActionResultRecorder>()
            .AddSingleton<ClusterOperations>()
            .AddLoop<ClusterOperationLoop>()
            .AddSingleton<ClusterReader>()
            .AddSingleton<ClusterPlanner>()
            .AddClusterSteps()
            .AddSingleton<ClusterLossGuard>()
            .AddSingleton<QuotaWriter>()
            .AddSingleton<LogLevelObserver>()
            .AddSingleton<LogDirMover>()
            .AddSingleton<SecurityWriter>()
            .AddSingleton<OpenAclWriter>()
            .AddLoop<OpenAclLoop>()
            .AddSingleton<MigrationWriter>()
            .AddSingleton<CatchUpReporter>()
            .AddSingleton<SettingWriter>()
            .AddSingleton<SettingReverter>()
            .AddSingleton<MetadataFactsCache>()
            .AddSingleton<VoterWriter>()
            .AddSingleton<VoterRestorer>()
            .AddSingleton<DiskLossRecorder>()
            .AddSingleton<PartitionReassigner>()
            .AddSingleton<RemovedBrokerCleaner>()
            .AddSingleton<TeardownProgress>()
            .AddSingleton<TeardownReporter>()
            .AddSingleton<NodeFactsWriter>()
            .AddSingleton<PodOwnerWriter>()
            .AddSingleton<PodGate>()
            .AddLoop<ClusterStatusLoop>()
            .AddLoop<ClusterIdLoop>()
            .AddLoop<QuorumLoop>()
            .AddLoop<InternalTopicLoop>()
            .AddLoop<TeardownLoop>()
            .AddLoop<ThrottleLoop>()
            .AddLoop<ReplacementThrottleLoop>()
            .AddLoop<PodSupervisionLoop>()
            .AddLoop<StuckRolloutLoop>()
            .AddLoop<RestoredClaimLoop>()
            .AddSingleton<VolumePolicyWriter>()
            .AddLoop<VolumeRetentionLoop>()
            .AddLoop<HostAddressLoop>()
            .AddLoop<NodeFactsLoop>();
}
