namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>
/// Reads the effective <c>min.insync.replicas</c> of many topics. A response with all settings would be a hundred times
/// larger. Pure.
/// </summary>
internal static class MinimumInSyncMessage
{
    private const string Setting = "min.insync.replicas";

    /// <summary>
    /// Creates a request that returns the value by topic. Topics that were deleted or for which the broker returns no
    /// value are omitted.
    /// </summary>
    public static BrokerRequest<ImmutableDictionary<string, int>> Create(IReadOnlyCollection<string> topics) =>
        (ConfigsMessage.ForTopics(topics, Setting) with { Operation = "describe " + Setting }).Map(ParseMinInSync);

    private static ImmutableDictionary<string, int> ParseMinInSync(ImmutableArray<ConfigsResponse> topics)
    {
        var minInSyncByTopic = ImmutableDictionary.CreateBuilder<string, int>(StringComparer.Ordinal);
        foreach (var topic in topics.Where(topic => !topic.Error.IsError))
        {
            if (
                int.TryParse(
                    topic.Settings.FirstOrDefault(setting => setting.Name == Setting)?.Value,
                    NumberStyles.None,
                    CultureInfo.InvariantCulture,
                    out var minimum
                )
            )
                minInSyncByTopic[topic.Name] = minimum;
        }

        return minInSyncByTopic.ToImmutable();
    }
}
