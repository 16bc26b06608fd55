using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// ApiVersions, versions 3 and 4, which returns the API versions that a broker supports and the features of the
/// cluster. Version 3 requires Kafka 2.4. Version 4 also reports features whose minimum level is 0. Pure. Source:
/// KIP-511, KIP-584 and https://kafka.apache.org/protocol#The_Messages_ApiVersions.
/// </summary>
internal static class ApiVersionsMessage
{
    private const string Operation = "describe features";
    private const string TooOld = "the broker is too old; upgrade it to Kafka 2.8 or later";
    private const ApiKey Key = ApiKey.ApiVersions;
    private const int SupportedFeaturesTag = 0;
    private const int FinalizedEpochTag = 1;
    private const int FinalizedFeaturesTag = 2;

    public static BrokerRequest<BrokerVersions> Request { get; } =
        new(Operation, new ApiRange(Key, 3, 4), Write, static (_, response) => ReadResponse(response));

    /// <summary>
    /// The request in the version that every supported broker accepts. It starts the version negotiation.
    /// </summary>
    public static byte[] InitialRequest { get; } = Write(3);

    /// <summary>Parses a response.</summary>
    /// <exception cref="ServerApiException">The broker reported an error.</exception>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static BrokerVersions ReadResponse(ReadOnlySpan<byte> bytes)
    {
        // This is the only response whose header has no tagged fields, so that clients of any version can parse it.
        var response = ResponseReader.WithoutHeader(bytes);
        response.ReadInt32(); // correlation id
        var code = response.ReadInt16();
        KafkaErrors.ThrowIfError(Operation, code, (ErrorCode)code == ErrorCode.UnsupportedVersion ? TooOld : null);
        var requests = response.ReadMap(ReadRange);
        response.ReadInt32(); // throttle time
        return WithFeatures(new BrokerVersions(requests.ToImmutableDictionary()), ref response);
    }

    private static byte[] Write(short version) =>
        new RequestWriter(Key, version).Text("gitopskafka").Text("1").NoTags().ToArray();

    private static BrokerVersions WithFeatures(BrokerVersions versions, ref ResponseReader response)
    {
        for (var tags = response.ReadTagCount(); tags > 0; tags--)
        {
            var tag = response.ReadTaggedField(out var field);
            versions = tag switch
            {
                SupportedFeaturesTag => versions with { Supported = ReadFeatures(ref field, ReadSupportedLevels) },
                FinalizedEpochTag => versions with { Epoch = field.ReadInt64() },
                FinalizedFeaturesTag => versions with { Finalized = ReadFeatures(ref field, ReadFinalizedLevel) },
                _ => versions,
            };
        }

        return versions;
    }

    private static (ApiKey Api, ApiRange Range) ReadRange(ref ResponseReader response)
    {
        var range = new ApiRange((ApiKey)response.ReadInt16(), response.ReadInt16(), response.ReadInt16());
        return (range.Key, range);
    }

    private static ImmutableSortedDictionary<string, T> ReadFeatures<T>(
        ref ResponseReader field,
        FieldReader<T> read
    ) =>
        field
            .ReadMap((ref item) => (item.ReadString() ?? "", read(ref item)))
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    private static FeatureLevels ReadSupportedLevels(ref ResponseReader field) =>
        new(field.ReadInt16(), field.ReadInt16());

    private static int ReadFinalizedLevel(ref ResponseReader field)
    {
        var level = field.ReadInt16();
        field.ReadInt16(); // minimum level, unused
        return level;
    }
}
