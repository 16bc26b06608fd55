namespace GitOpsKafka.Core.Balancing;

/// <summary>An effect that deletes a topic, whose replicas therefore need no moves.</summary>
public interface ITopicDeletionEffect
{
    string Topic { get; }
}
