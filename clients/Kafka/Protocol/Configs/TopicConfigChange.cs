namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>A change of the configuration of one topic. Immutable.</summary>
/// <param name="Changes">The new values. A null value deletes the setting.</param>
internal sealed record TopicConfigChange(string Name, IReadOnlyDictionary<string, string?> Changes) : IBatchedWrite
{
    public string Operation => $"alter the configuration of topic {Name}";

    public int Weight => WriteBatch.Weight(Changes.Count, [Name, .. Changes.Keys, .. Changes.Values]);
}
