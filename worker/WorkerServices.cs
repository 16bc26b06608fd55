using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers;
using GitOpsKafka.Controllers.Clusters;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Configuration;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Nodes;
using GitOpsKafka.Controllers.Clusters.Quorums;
using GitOpsKafka.Controllers.Clusters.Rolling;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Teardowns;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Controllers.Sources;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Controllers.Users;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Worker.Consuming;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Worker;

/// <summary>Registers the services of the worker.</summary>
public static class WorkerServices
{
    /// <summary>Adds all worker services except the clients for Kubernetes, Kafka and the event topic.</summary>
    public static IServiceCollection AddWorker(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<WorkerOptions, WorkerOptionsValidator>()
            .Bind(configuration.GetSection(WorkerOptions.Section));
        services.AddSingleton(provider => new WorkerName(
            provider.GetRequiredService<IOptions<WorkerOptions>>().Value.Name
        ));
        services.AddCertificates(configuration.GetSection(CertificateOptions.Section));
        services.AddHealthChecking(configuration.GetSection(HealthOptions.Section));
        services.AddChangeHandling();
        services.AddSingleton<ChangeConsumer>();
        services.AddEventPump(configuration.GetSection("Pump"), CreateDeliveryHandler);
        services.TryAddSingleton<LoopSupervisor>();
        services.AddSingleton<ClusterStatusLoop>();
        services.AddHostedService<LoopHostedService<ClusterStatusLoop>>();
        services.AddSingleton<ClusterIdCache>();
        services.AddSingleton<ClusterIdLoop>();
        services.AddHostedService<LoopHostedService<ClusterIdLoop>>();
        services.AddSingleton<QuorumLoop>();
        services.AddHostedService<LoopHostedService<QuorumLoop>>();
        services.AddSingleton<TeardownReporter>();
        services.AddSingleton<TeardownLoop>();
        services.AddHostedService<LoopHostedService<TeardownLoop>>();
        services.AddSingleton<UserRemovalLoop>();
        services.AddHostedService<LoopHostedService<UserRemovalLoop>>();
        services.AddSingleton<UserSecretLoop>();
        services.AddHostedService<LoopHostedService<UserSecretLoop>>();
        services.AddSingleton<ConnectLoop>();
        services.AddHostedService<LoopHostedService<ConnectLoop>>();
        services.AddSingleton<ConnectorRemovalLoop>();
        services.AddHostedService<LoopHostedService<ConnectorRemovalLoop>>();
        services.AddSingleton<ThrottleLoop>();
        services.AddHostedService<LoopHostedService<ThrottleLoop>>();
        services.AddSingleton<NodeFactsWriter>();
        services.AddSingleton<NodeFactsLoop>();
        services.AddHostedService<LoopHostedService<NodeFactsLoop>>();
        return services;
    }

    /// <summary>Adds the services that apply changes, without the consumer that delivers them.</summary>
    internal static IServiceCollection AddChangeHandling(this IServiceCollection services) =>
        services
            .AddSingleton(CreateDeadlineFactory)
            .AddSingleton<WorkTracker>()
            .AddSingleton<WorkerAssignment>()
            .AddSingleton<KubernetesEventRecorder>()
            .AddSingleton<OutcomeReporter>()
            .AddSingleton<CatchUpReporter>()
            .AddSingleton<UncachedObserver>()
            .AddSingleton<ObjectWriter>()
            .AddSingleton<TopicWriter>()
            .AddSingleton<SettingWriter>()
            .AddSingleton<SettingReverter>()
            .AddSingleton<PendingSettingsWriter>()
            .AddSingleton<StatusWriter>()
            .AddSingleton<BlockReporter>()
            .AddSingleton<MetadataFactsCache>()
            .AddSingleton<VoterWriter>()
            .AddSingleton<VoterRestorer>()
            .AddCertificateReconciler()
            .AddSingleton<ClusterPlanner>()
            .AddSingleton<ScalingAnnotationWriter>()
            .AddSingleton<MoveReporter>()
            .AddSingleton<PartitionReassigner>()
            .AddSingleton<TopicReplicator>()
            .AddSingleton<RemovedBrokerCleaner>()
            .AddClusterSteps()
            .AddSingleton<IApplier, ClusterApplier>()
            .AddSingleton<IApplier, TopicApplier>()
            .AddSingleton<ClientAccessReader>()
            .AddSingleton<CredentialReconciler>()
            .AddSingleton<UserWriter>()
            .AddSingleton<UserRemover>()
            .AddSingleton<IApplier, UserApplier>()
            .AddSingleton<IApplier, SourceApplier>()
            .AddSingleton<RegistryObserver>()
            .AddSingleton<SubjectWriter>()
            .AddSingleton<IApplier, SchemaApplier>()
            .AddSingleton<IApplier, KarapaceApplier<SchemaRegistry>>()
            .AddSingleton<IApplier, KarapaceApplier<RestProxy>>()
            .AddConnectApis()
            .AddSingleton<ConnectorController>()
            .AddSingleton<ConnectRejections>()
            .AddSingleton<ConnectorRemover>()
            .AddSingleton<IApplier, ConnectApplier>()
            .AddSingleton<IApplier, ConnectorApplier>()
            .AddSingleton<RetryingApplier>()
            .AddSingleton<TeardownWaiter>()
            .AddSingleton<DeleteHandler>()
            .AddSingleton<ChangeHandler>();

    /// <summary>Adds the cluster steps in the order in which they run.</summary>
    private static IServiceCollection AddClusterSteps(this IServiceCollection services) =>
        services
            .AddSingleton<IClusterStep, DowngradeGuard>()
            .AddSingleton<IClusterStep, SettingValidationStep>()
            .AddSingleton<IClusterStep, ScalingAnnotationStep>()
            .AddSingleton<IClusterStep, ApplyObjectsStep>()
            .AddSingleton<IClusterStep, QuorumMembershipStep>()
            .AddSingleton<IClusterStep, VolumeExpansionStep>()
            .AddSingleton<IClusterStep, DynamicSettingsStep>()
            .AddSingleton<IClusterStep, BrokerDrainStep>()
            .AddSingleton<IClusterStep, RollingRestartStep>()
            .AddSingleton<IClusterStep, LeaderElectionStep>()
            .AddSingleton<IClusterStep, RebalanceStep>()
            .AddSingleton<IClusterStep, FinalizeUpgradeStep>()
            .AddSingleton<IClusterStep, FinalizeProtocolStep>();

    /// <summary>Adds the worker services and their clients, for the standalone process.</summary>
    internal static void AddWorkerProcess(this WebApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        builder
            .Services.AddAdapters(configuration, "worker")
            .AddWorker(configuration)
            .AddSingleton(provider => new ReadinessCheck(
                "cluster",
                provider.GetRequiredService<WatchCaches>().WhyNotReady
            ));
    }

    private static ProgressDeadlineFactory CreateDeadlineFactory(IServiceProvider provider) =>
        new(provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<WatchCaches>(), new Random())
        {
            DependencyTimeout = provider.GetRequiredService<IOptions<WorkerOptions>>().Value.DependencyTimeout,
            Assignment = provider.GetRequiredService<WorkerAssignment>(),
        };

    private static Func<ChangeDelivery, CancellationToken, Task> CreateDeliveryHandler(IServiceProvider provider) =>
        provider.GetRequiredService<ChangeConsumer>().ConsumeAsync;
}
