using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>
/// DescribeConfigs, version 4. Any broker describes topics, but a broker describes only its own broker configuration.
/// Confluent's client is not used, because it blocks on a broker that it does not know or that just stopped. Pure.
/// Source: https://kafka.apache.org/protocol#The_Messages_DescribeConfigs.
/// </summary>
internal static class ConfigsMessage
{
    public const byte TopicResource = 2;
    public const byte BrokerResource = 4;
    public const byte LoggerResource = 8;

    public const byte GroupResource = 32;

    private const ConfigSource DynamicGroupConfig = (ConfigSource)8;

    /// <summary>Describes the configuration of topics.</summary>
    /// <param name="settings">The settings to return; none for all.</param>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForTopics(
        IReadOnlyCollection<string> topics,
        params string[] settings
    ) => Create("describe topic configurations", TopicResource, topics, settings);

    /// <summary>
    /// Describes the settings that topics override. Kafka also returns all defaults, which are skipped.
    /// </summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForTopicOverrides(
        IReadOnlyCollection<string> topics
    ) => Create("describe topic configurations", TopicResource, topics, only: ConfigSource.DynamicTopicConfig);

    /// <summary>Describes the settings that groups override (Kafka 4.0 and later).</summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForGroupOverrides(
        IReadOnlyCollection<string> groups
    ) => Create("describe group configurations", GroupResource, groups, only: DynamicGroupConfig);

    /// <summary>
    /// Describes the configuration of a broker with its synonyms, which include the values that are overridden.
    /// </summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForBroker(int broker) =>
        Create($"describe the configuration of broker {broker}", BrokerResource, [BrokerResourceName(broker)]);

    /// <summary>Describes the loggers of a broker or a controller, with their levels as the values.</summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForLoggers(int node) =>
        Create($"describe the loggers of node {node}", LoggerResource, [BrokerResourceName(node)]);

    /// <summary>Returns the name of a broker's configuration resource.</summary>
    public static string BrokerResourceName(int broker) => broker.ToString(CultureInfo.InvariantCulture);

    /// <param name="settings">The settings to return; null for all.</param>
    /// <param name="only">The source of the settings to return; null for all.</param>
    private static BrokerRequest<ImmutableArray<ConfigsResponse>> Create(
        string operation,
        byte resourceType,
        IReadOnlyCollection<string> names,
        string[]? settings = null,
        ConfigSource? only = null
    ) =>
        new(
            operation,
            new ApiRange(ApiKey.DescribeConfigs, 4, 4),
            request => Write(request, resourceType, names, settings),
            (ref response) => [.. response.ReadArray((ref item) => ReadResource(ref item, only))]
        );

    private static void Write(
        RequestWriter request,
        byte resourceType,
        IReadOnlyCollection<string> names,
        string[]? settings
    )
    {
        request.ArrayOf(names, name =>
        {
            request.Byte(resourceType).Text(name);
            if (settings is null or [])
                request.NullArray();
            else
                request.TextArray(settings);
        });
        request.Boolean(resourceType == BrokerResource); // includeSynonyms
        request.Boolean(false); // includeDocumentation
    }

    private static ConfigsResponse ReadResource(ref ResponseReader response, ConfigSource? only)
    {
        var error = new Error((ErrorCode)response.ReadInt16(), response.ReadString() ?? "");
        response.ReadByte(); // resource type
        var (name, settings) = (response.ReadString() ?? "", ImmutableArray.CreateBuilder<SettingResponse>());
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            if (ReadSetting(ref response, only) is { } setting)
                settings.Add(setting);
        }

        return new ConfigsResponse(name, error, settings.ToImmutable());
    }

    private static SettingResponse? ReadSetting(ref ResponseReader response, ConfigSource? only)
    {
        var name = response.ReadUtf8();
        var atValue = response;
        response.ReadUtf8(); // value, which is decoded only if the setting is returned
        response.ReadByte(); // read-only
        var source = (ConfigSource)response.ReadByte();
        response.ReadByte(); // sensitive
        var synonyms = ImmutableArray<SettingSynonym>.Empty;
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            synonyms = synonyms.Add(
                new SettingSynonym(
                    response.ReadString() ?? "",
                    response.ReadString(),
                    (ConfigSource)response.ReadByte()
                )
            );
            response.SkipTaggedFields();
        }

        response.ReadByte(); // type
        response.ReadUtf8(); // documentation
        response.SkipTaggedFields();
        if (only is not null && source != only)
            return null;
        return new SettingResponse(Encoding.UTF8.GetString(name), atValue.ReadString(), source, synonyms);
    }
}
