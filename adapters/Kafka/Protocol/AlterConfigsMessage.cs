namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// IncrementalAlterConfigs, version 1 (Kafka 2.4 and later), which alters the configuration of topics and brokers.
/// Pure. Source: KIP-339, KIP-226 and https://kafka.apache.org/protocol#The_Messages_IncrementalAlterConfigs.
/// </summary>
internal static class AlterConfigsMessage
{
    private const byte Set = 0;
    private const byte Delete = 1;

    private static readonly ApiRange Versions = new(Key: 44, 1, 1);

    /// <summary>Alters the configuration of a topic. Any broker forwards the request to the controller.</summary>
    /// <param name="changes">The new values. A null value deletes the setting.</param>
    public static BrokerRequest<bool> ForTopic(string topic, IReadOnlyDictionary<string, string?> changes) =>
        Create($"alter the configuration of topic {topic}", ConfigsMessage.TopicResource, topic, changes);

    /// <summary>
    /// Alters the cluster-wide default, whose resource name is empty. Any broker forwards the request to the
    /// controller.
    /// </summary>
    /// <inheritdoc cref="ForTopic"/>
    public static BrokerRequest<bool> ForAllBrokers(IReadOnlyDictionary<string, string?> changes) =>
        Create("alter the cluster-wide broker configuration", ConfigsMessage.BrokerResource, "", changes);

    /// <summary>Alters the configuration of one broker. The request must be sent to that broker.</summary>
    /// <inheritdoc cref="ForTopic"/>
    public static BrokerRequest<bool> ForBroker(int broker, IReadOnlyDictionary<string, string?> changes) =>
        Create(
            $"alter the configuration of broker {broker}",
            ConfigsMessage.BrokerResource,
            ConfigsMessage.BrokerResourceName(broker),
            changes
        );

    /// <summary>The request of <see cref="ForAllBrokers"/> with <c>validateOnly</c>: Kafka changes nothing.</summary>
    public static BrokerRequest<bool> ValidateForAllBrokers(IReadOnlyDictionary<string, string?> changes) =>
        Create("validate broker configuration", ConfigsMessage.BrokerResource, "", changes, validateOnly: true);

    private static BrokerRequest<bool> Create(
        string operation,
        byte resourceType,
        string name,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly = false
    ) =>
        new(
            operation,
            Versions,
            version => Write(version, resourceType, name, changes, validateOnly),
            (_, response) => ReadResponse(operation, response)
        );

    private static byte[] Write(
        short version,
        byte resourceType,
        string name,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly
    )
    {
        var request = new FlexibleRequest(Versions.Key, version)
            .ArrayLength(1)
            .Byte(resourceType)
            .Text(name)
            .ArrayLength(changes.Count);
        foreach (var (setting, value) in changes.OrderBy(change => change.Key, StringComparer.Ordinal))
            request.Text(setting).Byte(value is null ? Delete : Set).Text(value).NoTags();

        return request.NoTags().Boolean(validateOnly).NoTags().ToArray();
    }

    private static bool ReadResponse(string operation, ReadOnlySpan<byte> bytes)
    {
        var response = FlexibleResponse.AtSingleResult(bytes);
        KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
        return true;
    }
}
