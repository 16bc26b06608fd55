using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Clients.Observers.Topics;

/// <summary>Observes the topics of Kafka clusters.</summary>
internal sealed class TopicObserver(IKafkaAdminProvider kafka)
    : KindObserver<ImmutableSortedDictionary<string, TopicView>>
{
    public override ResourceType Type => ResourceKinds.Topics;

    public override ResourceType ServerType => ResourceKinds.Clusters;

    public override int MaxConcurrentPreviews => TopicPreview.MaxConcurrent;

    public override Task<ImmutableSortedDictionary<string, TopicView>> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => kafka.For(server).DescribeTopicsAsync(null, cancellationToken);

    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => TopicPreview.OfAsync(kafka.For(server), change, context.Now, cancellationToken);

    public override Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Change change,
        CancellationToken cancellationToken
    ) =>
        change.Desired?.Value is KafkaTopic topic && change.Effects.OfType<TopicEffect.ChangeReplication>().Any()
            ? BrokerConfigObserver.AddPlacementAsync(kafka, observed, topic.ClusterKey, cancellationToken)
            : Task.FromResult(observed);
}
