using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>
/// IncrementalAlterConfigs, version 1 (Kafka 2.4 and later), which alters the configuration of topics and brokers.
/// Pure. Source: KIP-339, KIP-226 and https://kafka.apache.org/protocol#The_Messages_IncrementalAlterConfigs.
/// </summary>
internal static class AlterConfigsMessage
{
    private const byte Set = 0;
    private const byte Delete = 1;

    private static readonly ApiRange Versions = new(ApiKey.IncrementalAlterConfigs, 1, 1);

    /// <summary>Alters the configuration of topics. Any broker forwards the request to the controller.</summary>
    /// <param name="topics">At most one change per topic.</param>
    /// <param name="validateOnly">Whether Kafka only checks the request.</param>
    public static BrokerRequest<IReadOnlyList<CallResult<bool>>> ForTopics(
        IReadOnlyList<TopicConfigChange> topics,
        bool validateOnly = false
    ) =>
        new(
            WriteBatch.Describe(topics, "alter topic configurations"),
            Versions,
            request =>
                Write(
                    request,
                    ConfigsMessage.TopicResource,
                    [.. topics.Select(topic => (topic.Name, topic.Changes))],
                    validateOnly
                ),
            (ref response) => ReadTopics(topics, ref response)
        );

    /// <summary>
    /// Alters the cluster-wide default, whose resource name is empty. Any broker forwards the request to the
    /// controller.
    /// </summary>
    /// <param name="changes">The new values. A null value deletes the setting.</param>
    public static BrokerRequest<bool> ForAllBrokers(IReadOnlyDictionary<string, string?> changes) =>
        Create("alter the cluster-wide broker configuration", "", changes);

    /// <summary>Alters the configuration of one broker. The request must be sent to that broker.</summary>
    /// <param name="changes">The new values. A null value deletes the setting.</param>
    public static BrokerRequest<bool> ForBroker(int broker, IReadOnlyDictionary<string, string?> changes) =>
        Create($"alter the configuration of broker {broker}", ConfigsMessage.BrokerResourceName(broker), changes);

    /// <summary>The request of <see cref="ForAllBrokers"/> with <c>validateOnly</c>: Kafka changes nothing.</summary>
    public static BrokerRequest<bool> ValidateForAllBrokers(IReadOnlyDictionary<string, string?> changes) =>
        Create("validate broker configuration", "", changes, validateOnly: true);

    /// <summary>Sets the levels of the loggers of one node. The request must be sent to that node.</summary>
    public static BrokerRequest<bool> ForLoggers(int node, IReadOnlyDictionary<string, string?> levels) =>
        Create(
            $"set the log levels of node {node}",
            ConfigsMessage.BrokerResourceName(node),
            levels,
            resourceType: ConfigsMessage.LoggerResource
        );

    /// <summary>Alters the configuration of a group, which need not exist (Kafka 4.0 and later).</summary>
    public static BrokerRequest<Error> ForGroup(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly
    ) =>
        new(
            $"alter the configuration of group {group}",
            Versions,
            request => Write(request, ConfigsMessage.GroupResource, [(group, changes)], validateOnly),
            static (ref response) =>
            {
                response.MoveToSingleResult();
                return response.ReadItemError();
            }
        );

    private static BrokerRequest<bool> Create(
        string operation,
        string name,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly = false,
        byte resourceType = ConfigsMessage.BrokerResource
    ) =>
        new(
            operation,
            Versions,
            request => Write(request, resourceType, [(name, changes)], validateOnly),
            (ref response) =>
            {
                response.MoveToSingleResult();
                return response.ReadSuccess(operation);
            }
        );

    private static void Write(
        RequestWriter request,
        byte resourceType,
        List<(string Name, IReadOnlyDictionary<string, string?> Changes)> resources,
        bool validateOnly
    )
    {
        request.ArrayOf(resources, resource =>
        {
            request.Byte(resourceType).Text(resource.Name).ArrayLength(resource.Changes.Count);
            foreach (var (setting, value) in resource.Changes.OrderBy(change => change.Key, StringComparer.Ordinal))
                request.Text(setting).Byte(value is null ? Delete : Set).Text(value).NoTags();
        });
        request.Boolean(validateOnly);
    }

    /// <summary>Matches the results by name, because Kafka returns them in any order.</summary>
    private static List<CallResult<bool>> ReadTopics(
        IReadOnlyList<TopicConfigChange> topics,
        ref ResponseReader response
    )
    {
        var errors = response.ReadMap(ReadResult);
        return [.. topics.Select(topic => CallResult.Of(topic, errors.GetValueOrDefault(topic.Name)))];
    }

    private static (string Name, Error Error) ReadResult(ref ResponseReader response)
    {
        var error = response.ReadItemError();
        response.ReadByte(); // resource type
        return (response.ReadString() ?? "", error);
    }
}
