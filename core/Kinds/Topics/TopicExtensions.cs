namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class TopicExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaTopic.</summary>
        public static ResourceType Topics => TopicKind.Instance.Type;
    }

    extension(ObservedState observed)
    {
        /// <summary>
        /// The topics of each cluster that responded, by name. A missing cluster is unknown, so no changes are
        /// planned for its topics in Kafka.
        /// </summary>
        public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics =>
            observed.ViewsOf<ImmutableSortedDictionary<string, TopicView>>();
    }
}
