namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// DescribeClientQuotas, version 1 (Kafka 2.8 and later), which any broker serves. Pure. Source: KIP-546 and
/// https://kafka.apache.org/protocol#The_Messages_DescribeClientQuotas.
/// </summary>
internal static class QuotasMessage
{
    public const string User = "user";
    public const string ClientId = "client-id";
    public const string Ip = "ip";

    public const string ProducerByteRate = "producer_byte_rate";
    public const string ConsumerByteRate = "consumer_byte_rate";
    public const string RequestPercentage = "request_percentage";
    public const string ControllerMutationRate = "controller_mutation_rate";
    public const string ConnectionCreationRate = "connection_creation_rate";

    private const string Operation = "describe quotas";
    private const byte ExactName = 0;

    /// <summary>Requests all quotas with Kafka's names. The filter is empty and not strict.</summary>
    public static BrokerRequest<List<LiveQuota>> Verbatim { get; } =
        Describe(request => request.ArrayLength(0).Boolean(false));

    /// <summary>Requests all quotas whose entity types are known.</summary>
    public static BrokerRequest<ImmutableDictionary<QuotaEntity, QuotaLimits>> Request { get; } = Verbatim.Map(Decode);

    /// <summary>
    /// Requests the quota that applies to a user regardless of the client id. The strict filter excludes all other
    /// quotas.
    /// </summary>
    public static BrokerRequest<ImmutableDictionary<QuotaEntity, QuotaLimits>> ForUser(string name) =>
        Describe(request => request.ArrayLength(1).Text(User).Byte(ExactName).Text(name).NoTags().Boolean(true))
            .Map(Decode);

    /// <summary>Reads an entity, which has the same encoding in the response to a change.</summary>
    public static IReadOnlyDictionary<string, string?> ReadEntity(ref ResponseReader response) =>
        ReadSorted(ref response, static (ref item) => item.ReadString());

    /// <returns>Null if a part has an unknown type, such as Redpanda's <c>client-id-prefix</c>.</returns>
    public static QuotaEntity? DecodeEntity(IReadOnlyDictionary<string, string?> parts)
    {
        // If only the unknown part were ignored, the quota would be attributed to the wrong entity.
        if (parts.Keys.Any(type => type is not (User or ClientId or Ip)))
            return null;
        return new QuotaEntity
        {
            User = NameOf(User),
            ClientId = NameOf(ClientId),
            Ip = NameOf(Ip),
        };

        QuotaName? NameOf(string type) => parts.TryGetValue(type, out var name) ? new QuotaName(name) : null;
    }

    private static BrokerRequest<List<LiveQuota>> Describe(Action<RequestWriter> writeFilter) =>
        new(Operation, new ApiRange(ApiKey.DescribeClientQuotas, 1, 1), writeFilter, Read);

    private static List<LiveQuota> Read(ref ResponseReader response)
    {
        response.ReadSuccess(Operation);
        return response.ReadArray(ReadQuota);
    }

    private static LiveQuota ReadQuota(ref ResponseReader response) =>
        new(ReadEntity(ref response), ReadSorted(ref response, static (ref item) => item.ReadFloat64()));

    private static SortedDictionary<string, T> ReadSorted<T>(ref ResponseReader response, FieldReader<T> readValue) =>
        new(response.ReadMap((ref item) => (item.ReadString() ?? "", readValue(ref item))), StringComparer.Ordinal);

    private static ImmutableDictionary<QuotaEntity, QuotaLimits> Decode(List<LiveQuota> quotas)
    {
        var decoded = ImmutableDictionary.CreateBuilder<QuotaEntity, QuotaLimits>();
        foreach (var quota in quotas)
        {
            if (DecodeEntity(quota.Entity) is { } entity)
                decoded[entity] = DecodeLimits(quota);
        }

        return decoded.ToImmutable();
    }

    /// <summary>Ignores the limits that newer brokers may add.</summary>
    private static QuotaLimits DecodeLimits(LiveQuota quota)
    {
        return new QuotaLimits
        {
            ProducerByteRate = (long?)Find(ProducerByteRate),
            ConsumerByteRate = (long?)Find(ConsumerByteRate),
            RequestPercentage = Find(RequestPercentage),
            ControllerMutationRate = Find(ControllerMutationRate),
            ConnectionCreationRate = (int?)Find(ConnectionCreationRate),
        };

        double? Find(string limit) => quota.Limits.TryGetValue(limit, out var value) ? value : null;
    }
}
