using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;

namespace GitOpsKafka.Backup.Kafka.Protocol;

/// <summary>
/// Reads all ACLs and all quotas. Unlike <see cref="AclsMessage"/> and <see cref="QuotasMessage"/>, the parsers keep
/// what no manifest can specify. Pure.
/// </summary>
internal static class AccessMessages
{
    /// <summary>The response is null if the cluster has no authorizer.</summary>
    public static BrokerRequest<List<LiveAcl>?> DescribeAcls { get; } =
        WithParser(AclsMessage.Create(user: null), static bytes => ReadAcls(bytes));

    public static BrokerRequest<List<LiveQuota>> DescribeQuotas { get; } =
        WithParser(QuotasMessage.Request, static bytes => ReadQuotas(bytes));

    private static BrokerRequest<T> WithParser<TOther, T>(BrokerRequest<TOther> request, Func<byte[], T> read) =>
        new(request.Operation, request.Versions, request.Write, (_, bytes) => read(bytes));

    private static List<LiveAcl>? ReadAcls(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var error = response.ReadInt16();
        if ((ErrorCode)error == ErrorCode.SecurityDisabled)
            return null;
        KafkaErrors.ThrowIfError("describe ACLs", error, response.ReadString());
        var acls = new List<LiveAcl>();
        for (var resources = response.ReadArrayLength(); resources > 0; resources--)
        {
            var type = response.ReadByte();
            var name = response.ReadString() ?? "";
            var pattern = response.ReadByte();
            for (var count = response.ReadArrayLength(); count > 0; count--)
            {
                var principal = response.ReadString() ?? "";
                var host = response.ReadString() ?? "";
                acls.Add(new LiveAcl(type, name, pattern, principal, host, response.ReadByte(), response.ReadByte()));
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return acls;
    }

    private static List<LiveQuota> ReadQuotas(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError("describe quotas", response.ReadInt16(), response.ReadString());
        var quotas = new List<LiveQuota>();
        for (var entries = response.ReadArrayLength(); entries > 0; entries--)
        {
            var entity = new SortedDictionary<string, string?>(StringComparer.Ordinal);
            for (var count = response.ReadArrayLength(); count > 0; count--)
            {
                entity[response.ReadString() ?? ""] = response.ReadString();
                response.SkipTaggedFields();
            }

            var limits = new SortedDictionary<string, double>(StringComparer.Ordinal);
            for (var count = response.ReadArrayLength(); count > 0; count--)
            {
                limits[response.ReadString() ?? ""] = response.ReadFloat64();
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
            quotas.Add(new LiveQuota(entity, limits));
        }

        return quotas;
    }
}
