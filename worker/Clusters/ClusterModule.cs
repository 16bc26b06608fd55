using GitOpsKafka.Controllers.Clusters.Automation;
using GitOpsKafka.Controllers.Clusters.Canary;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Configuration;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Migration;
using GitOpsKafka.Controllers.Clusters.Monitoring;
using GitOpsKafka.Controllers.Clusters.Nodes;
using GitOpsKafka.Controllers.Clusters.Operations;
using GitOpsKafka.Controllers.Clusters.Quorums;
using GitOpsKafka.Controllers.Clusters.Replication;
using GitOpsKafka.Controllers.Clusters.Rolling;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Security;
using GitOpsKafka.Controllers.Clusters.Teardowns;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Clusters.Volumes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Observers.Clusters;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Clusters;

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
