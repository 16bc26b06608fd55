using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Registers the services that reconcile KafkaTopics.</summary>
internal static class TopicModule
{
    public static IServiceCollection AddTopicModule(this IServiceCollection services) =>
        services
            .AddKindController<TopicController>()
            .AddSingleton<TopicReader>()
            .AddSingleton<TopicWriter>()
            .AddSingleton<TopicDeleter>()
            .AddSingleton<TopicClientReader>()
            .AddSingleton<IClientReader>(provider => provider.GetRequiredService<TopicClientReader>())
            .AddSingleton<ILossReader, StoredRecords>()
            .AddSingleton<TopicLossGuard>()
            .AddSingleton<TopicReplicator>()
            .AddSingleton<TenantPartitionGuard>()
            .AddSingleton<StorageBudgetGuard>()
            .AddLoop<TopicRemovalLoop>();
}
