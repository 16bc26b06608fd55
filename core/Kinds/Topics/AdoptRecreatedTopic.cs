namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Records the ID of a topic that has replaced the one in the status. Immutable.</summary>
public sealed record AdoptRecreatedTopic(string Topic) : Effect
{
    public override string Describe() => $"adopt topic {Topic}, which was recreated in Kafka";

    public override RiskClass Risk => RiskClass.Safe;
}
