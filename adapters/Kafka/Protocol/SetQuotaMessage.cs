using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// AlterClientQuotas, version 1 (Kafka 2.8 and later), for one entity. Any broker forwards it to the controller. Pure.
/// Source: KIP-546 and https://kafka.apache.org/protocol#The_Messages_AlterClientQuotas.
/// </summary>
internal static class SetQuotaMessage
{
    private const short Key = 49;

    /// <param name="limits">The new limits. A null limit is removed.</param>
    public static BrokerRequest<bool> Create(QuotaEntity entity, QuotaLimits limits)
    {
        var parts = EntityParts(entity);
        var operation =
            $"set the quota for {string.Join(", ", parts.Select(part => $"{part.Type} {part.Name ?? "(default)"}"))}";
        return new(
            operation,
            new ApiRange(Key, 1, 1),
            version => Write(version, parts, limits),
            (_, response) => ReadResponse(operation, response)
        );
    }

    private static List<(string Type, string? Name)> EntityParts(QuotaEntity entity)
    {
        var parts = new List<(string Type, string? Name)>();
        if (entity.User is { } user)
            parts.Add((QuotasMessage.User, user.Value));
        if (entity.ClientId is { } client)
            parts.Add((QuotasMessage.ClientId, client.Value));
        if (entity.Ip is { } address)
            parts.Add((QuotasMessage.Ip, address.Value));
        return parts;
    }

    private static byte[] Write(short version, List<(string Type, string? Name)> entity, QuotaLimits limits)
    {
        var request = new FlexibleRequest(Key, version).ArrayLength(1).ArrayLength(entity.Count);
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
        return request.NoTags().Boolean(false).NoTags().ToArray(); // validateOnly is false
    }

    private static bool ReadResponse(string operation, ReadOnlySpan<byte> bytes)
    {
        var response = FlexibleResponse.AtSingleResult(bytes);
        KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
        return true;
    }
}
