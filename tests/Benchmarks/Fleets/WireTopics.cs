using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>
/// Stores the topics of a <see cref="WireResponder"/>, each with one partition and one replica. Brokers have no
/// settings, and <c>validateOnly</c> is not supported. Not thread-safe.
/// </summary>
internal sealed class WireTopics
{
    /// <summary>
    /// Kafka returns about this many defaults with the overrides of a topic, which a client must skip.
    /// </summary>
    private const int DefaultSettings = 35;

    private readonly Dictionary<string, Dictionary<string, string?>> _configs = [];

    public RequestWriter Describe(ref ResponseReader request, RequestWriter response)
    {
        var lookahead = request;
        List<string> names = lookahead.ReadByte() == 0 ? [.. _configs.Keys] : [];
        for (var count = request.ReadArrayLength(); count > 0; count--)
        {
            request.ReadUuid();
            names.Add(request.ReadString()!);
            request.SkipTaggedFields();
        }

        response.ArrayLength(names.Count);
        foreach (var name in names)
        {
            var exists = _configs.ContainsKey(name);
            response.Int16((short)(exists ? ErrorCode.NoError : ErrorCode.UnknownTopicOrPart));
            response.Text(name).Uuid(Guid.Empty).Boolean(false).ArrayLength(exists ? 1 : 0);
            if (exists)
                response.Int16(0).Int32(0).Int32(0).Int32(0).Int32Array([0]).Int32Array([0]).Int32Array([]).NoTags();
            response.Int32(0).NoTags();
        }
        return response.NoTags();
    }

    public RequestWriter Create(ref ResponseReader request, RequestWriter response)
    {
        for (var count = BeginResults(ref request, response); count > 0; count--)
        {
            var (name, partitions, replicas) = (request.ReadString()!, request.ReadInt32(), request.ReadInt16());
            request.ReadArrayLength(); // no assignments
            var isNew = _configs.TryAdd(name, ReadSettings(ref request, hasOperations: false));
            response.Text(name).Int16((short)(isNew ? ErrorCode.NoError : ErrorCode.TopicAlreadyExists)).Text(null);
            response.Int32(partitions).Int16(replicas).ArrayLength(0).NoTags();
        }
        return response.NoTags();
    }

    public RequestWriter AlterConfigs(ref ResponseReader request, RequestWriter response)
    {
        for (var count = BeginResults(ref request, response); count > 0; count--)
        {
            var (type, name) = (request.ReadByte(), request.ReadString()!);
            foreach (var (key, value) in ReadSettings(ref request, hasOperations: true))
                _configs.GetValueOrDefault(name)?[key] = value;
            response.Int16(0).Text(null).Byte(type).Text(name).NoTags();
        }
        return response.NoTags();
    }

    public RequestWriter DescribeConfigs(ref ResponseReader request, RequestWriter response)
    {
        for (var count = BeginResults(ref request, response); count > 0; count--)
        {
            var (type, name) = (request.ReadByte(), request.ReadString()!);
            for (var keys = request.ReadArrayLength(); keys > 0; keys--)
                request.ReadUtf8();
            request.SkipTaggedFields();

            var config = _configs.GetValueOrDefault(name) ?? [];
            var defaults = type == ConfigsMessage.TopicResource ? DefaultSettings : 0;
            response.Int16(0).Text(null).Byte(type).Text(name).ArrayLength(config.Count + defaults);
            foreach (var (key, value) in config)
                EndSetting(response.Text(key).Text(value), ConfigSource.DynamicTopicConfig);
            for (; defaults > 0; defaults--)
                EndSetting(response.Bytes("segment.index.bytes"u8).Bytes("10485760"u8), ConfigSource.DefaultConfig);
            response.NoTags();
        }
        return response.NoTags();
    }

    /// <summary>Starts a response with one result for each item of the request, and returns their number.</summary>
    private static int BeginResults(ref ResponseReader request, RequestWriter response)
    {
        var count = request.ReadArrayLength();
        response.Int32(0).ArrayLength(count);
        return count;
    }

    private static Dictionary<string, string?> ReadSettings(ref ResponseReader request, bool hasOperations)
    {
        var settings = new Dictionary<string, string?>();
        for (var count = request.ReadArrayLength(); count > 0; count--)
        {
            var key = request.ReadString()!;
            if (hasOperations)
                request.ReadByte();
            settings[key] = request.ReadString();
            request.SkipTaggedFields();
        }
        request.SkipTaggedFields();
        return settings;
    }

    private static void EndSetting(RequestWriter response, ConfigSource source) =>
        response.Boolean(false).Byte((byte)source).Boolean(false).ArrayLength(0).Byte(0).Text(null).NoTags();
}
