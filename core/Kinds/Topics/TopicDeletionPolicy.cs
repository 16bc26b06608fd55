namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>What happens to a topic in Kafka when its KafkaTopic is deleted, regardless of the tool.</summary>
public enum TopicDeletionPolicy
{
    Delete,
    Retain,
}
