using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Clients.Observers.Topics;

/// <summary>Observes the topics of external clusters. A topic that cannot be read does not hide the others.</summary>
internal sealed class ExternalTopicObserver(IKafkaAdminProvider kafka) : KindObserver<TopicListing>
{
    public override ResourceType Type => ResourceKinds.Topics;

    public override ResourceType ServerType => ResourceKinds.ExternalClusters;

    public override int MaxConcurrentPreviews => TopicPreview.MaxConcurrent;

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).DescribeClusterAsync(cancellationToken);

    public override Task<TopicListing> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).ListTopicsAsync(cancellationToken);

    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => TopicPreview.OfAsync(kafka.For(server), change, context.Now, cancellationToken);

    /// <summary>
    /// Also requests the declared topics that Kafka did not list. It lists no topic on which the Describe permission is
    /// missing, and such a topic would look deleted.
    /// </summary>
    public override async Task<TopicListing> RefreshAsync(
        ViewRefresh refresh,
        TopicListing? previous,
        CancellationToken cancellationToken
    )
    {
        var listing = await ObserveAsync(refresh.Server, cancellationToken);
        var declared = new LiveRelatedResources(refresh.Live).TopicsOf(refresh.Server).Select(topic => topic.TopicName);
        return await UnlistedTopics.AddAsync(kafka.For(refresh.Server), listing, declared, cancellationToken);
    }
}
