using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Kafka.Protocol;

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

    private static readonly ApiRange Versions = new(ApiKey.DescribeConfigs, 4, 4);

    /// <summary>Describes the configuration of topics.</summary>
    /// <param name="settings">The settings to return; empty for all.</param>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForTopics(
        IReadOnlyCollection<string> topics,
        params string[] settings
    ) =>
        new(
            "describe topic configurations",
            Versions,
            version => Write(version, TopicResource, topics, settings, includeSynonyms: false),
            static (_, response) => ReadResponse(response)
        );

    /// <summary>
    /// Describes the settings that topics override. Kafka also returns all defaults, which are skipped.
    /// </summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForTopicOverrides(
        IReadOnlyCollection<string> topics
    ) =>
        ForTopics(topics) with
        {
            Read = static (_, response) => ReadResponse(response, ConfigSource.DynamicTopicConfig),
        };

    /// <summary>Describes the settings that groups override (Kafka 4.0 and later).</summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForGroupOverrides(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "describe group configurations",
            Versions,
            version => Write(version, GroupResource, groups, settings: [], includeSynonyms: false),
            static (_, response) => ReadResponse(response, DynamicGroupConfig)
        );

    /// <summary>
    /// Describes the configuration of a broker with its synonyms, which include the values that are overridden.
    /// </summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForBroker(int broker) =>
        new(
            $"describe the configuration of broker {broker}",
            Versions,
            version =>
                Write(version, BrokerResource, [BrokerResourceName(broker)], settings: [], includeSynonyms: true),
            static (_, response) => ReadResponse(response)
        );

    /// <summary>Describes the loggers of a broker or a controller, with their levels as the values.</summary>
    public static BrokerRequest<ImmutableArray<ConfigsResponse>> ForLoggers(int node) =>
        new(
            $"describe the loggers of node {node}",
            Versions,
            version => Write(version, LoggerResource, [BrokerResourceName(node)], settings: [], includeSynonyms: false),
            static (_, response) => ReadResponse(response)
        );

    /// <summary>Returns the name of a broker's configuration resource.</summary>
    public static string BrokerResourceName(int broker) => broker.ToString(CultureInfo.InvariantCulture);

    private static byte[] Write(
        short version,
        byte resourceType,
        IReadOnlyCollection<string> names,
        string[] settings,
        bool includeSynonyms
    )
    {
        var request = new RequestWriter(Versions.Key, version).ArrayLength(names.Count);
        foreach (var name in names)
        {
            request.Byte(resourceType).Text(name);
            if (settings.Length == 0)
                request.NullArray();
            else
                request.ArrayLength(settings.Length);
            foreach (var setting in settings)
                request.Text(setting);
            request.NoTags();
        }

        return request.Boolean(includeSynonyms).Boolean(false).NoTags().ToArray(); // includeDocumentation is false
    }

    /// <param name="only">The source of the settings to return; null for all.</param>
    private static ImmutableArray<ConfigsResponse> ReadResponse(ReadOnlySpan<byte> bytes, ConfigSource? only = null)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var resources = ImmutableArray.CreateBuilder<ConfigsResponse>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
            resources.Add(ReadResource(ref response, only));
        return resources.ToImmutable();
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

        response.SkipTaggedFields();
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
