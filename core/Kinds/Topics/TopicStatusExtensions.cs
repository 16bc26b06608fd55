namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Reads single fields of a live <see cref="KafkaTopicStatus"/>.</summary>
public static class TopicStatusExtensions
{
    extension(LiveStatus status)
    {
        public int? Partitions => status.Number("partitions");

        public string? TopicId => status.Field("topicId")?.GetString();
    }
}
