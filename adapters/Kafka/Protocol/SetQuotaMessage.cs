using Confluent.Kafka;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// AlterClientQuotas, version 1 (Kafka 2.8 and later). Any broker forwards it to the controller. Pure. Source: KIP-546
/// and https://kafka.apache.org/protocol#The_Messages_AlterClientQuotas.
/// </summary>
internal static class SetQuotaMessage
{
    private const ApiKey Key = ApiKey.AlterClientQuotas;

    /// <param name="changes">At most one change per entity.</param>
    public static BrokerRequest<IReadOnlyList<CallResult<bool>>> Create(IReadOnlyList<QuotaChange> changes) =>
        new(
            WriteBatch.Describe(changes, "set quotas"),
            new ApiRange(Key, 1, 1),
            version => Write(version, changes),
            (_, response) => Read(changes, response)
        );

    private static byte[] Write(short version, IReadOnlyList<QuotaChange> changes)
    {
        var request = new RequestWriter(Key, version).ArrayLength(changes.Count);
        foreach (var change in changes)
            WriteEntry(request, change.EntityParts(), change.Limits);
        return request.Boolean(false).NoTags().ToArray(); // validateOnly is false
    }

    private static void WriteEntry(RequestWriter request, List<(string Type, string? Name)> entity, QuotaLimits limits)
    {
        request.ArrayLength(entity.Count);
        foreach (var (type, name) in entity)
            request.Text(type).Text(name).NoTags();
        (string Name, double? Value)[] entries =
        [
            (QuotasMessage.ProducerByteRate, limits.ProducerByteRate),
            (QuotasMessage.ConsumerByteRate, limits.ConsumerByteRate),
            (QuotasMessage.RequestPercentage, limits.RequestPercentage),
            (QuotasMessage.ControllerMutationRate, limits.ControllerMutationRate),
            (QuotasMessage.ConnectionCreationRate, limits.ConnectionCreationRate),
        ];
        request.ArrayLength(entries.Length);
        // Kafka accepts the removal of a limit that is not set or that does not apply to the entity.
        foreach (var (limit, value) in entries)
            request.Text(limit).Float64(value ?? 0).Boolean(value is null).NoTags();
        request.NoTags();
    }

    /// <summary>Matches the results by entity, because Kafka returns them in any order.</summary>
    private static List<CallResult<bool>> Read(IReadOnlyList<QuotaChange> changes, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var errors = new Dictionary<QuotaEntity, Error>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var error = response.ReadItemError();
            if (QuotasMessage.ReadEntity(ref response) is { } entity)
                errors[entity] = error;
            response.SkipTaggedFields();
        }

        return [.. changes.Select(change => CallResult.Of(change, errors.GetValueOrDefault(change.Entity)))];
    }
}
