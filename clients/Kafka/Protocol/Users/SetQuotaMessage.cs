using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// AlterClientQuotas, version 1 (Kafka 2.8 and later). Any broker forwards it to the controller. Pure. Source: KIP-546
/// and https://kafka.apache.org/protocol#The_Messages_AlterClientQuotas.
/// </summary>
internal static class SetQuotaMessage
{
    private const string Operation = "set quotas";

    /// <param name="changes">At most one change per entity.</param>
    public static BrokerRequest<IReadOnlyList<CallResult<bool>>> Create(IReadOnlyList<QuotaChange> changes) =>
        Create(WriteBatch.Describe(changes, Operation), [.. changes.Select(EntryOf)])
            // Kafka returns the results in any order.
            .Map(results => results.ToLookup(result => result.Entity, result => result.Error))
            .Map<IReadOnlyList<CallResult<bool>>>(errors =>
                [.. changes.Select(change => CallResult.Of(change, errors[change.Entity].FirstOrDefault()))]
            );

    /// <summary>Sets the given limits and keeps the others. The request fails with the first error.</summary>
    public static BrokerRequest<bool> Merge(IEnumerable<LiveQuota> quotas) =>
        Create(Operation, [.. quotas.Select(EntryOf)])
            .Map(results => results.ConvertAll(result => result.Error))
            .FailOnAnyError();

    private static BrokerRequest<List<(QuotaEntity? Entity, Error Error)>> Create(
        string operation,
        List<Entry> entries
    ) =>
        new(
            operation,
            new ApiRange(ApiKey.AlterClientQuotas, 1, 1),
            request => request.ArrayOf(entries, entry => Write(request, entry)).Boolean(false), // validateOnly is false
            static (ref response) => response.ReadArray(ReadResult)
        );

    /// <summary>Kafka accepts the removal of a limit that is not set or that does not apply to the entity.</summary>
    private static Entry EntryOf(QuotaChange change) =>
        new(
            change.EntityParts(),
            [
                (QuotasMessage.ProducerByteRate, change.Limits.ProducerByteRate),
                (QuotasMessage.ConsumerByteRate, change.Limits.ConsumerByteRate),
                (QuotasMessage.RequestPercentage, change.Limits.RequestPercentage),
                (QuotasMessage.ControllerMutationRate, change.Limits.ControllerMutationRate),
                (QuotasMessage.ConnectionCreationRate, change.Limits.ConnectionCreationRate),
            ]
        );

    private static Entry EntryOf(LiveQuota quota) =>
        new(
            [.. quota.Entity.Select(part => (part.Key, part.Value))],
            [.. quota.Limits.Select(limit => (limit.Key, (double?)limit.Value))]
        );

    private static void Write(RequestWriter request, Entry entry)
    {
        request.ArrayOf(entry.Entity, part => request.Text(part.Type).Text(part.Name));
        request.ArrayOf(entry.Limits, limit =>
            request.Text(limit.Name).Float64(limit.Value ?? 0).Boolean(limit.Value is null)
        );
    }

    private static (QuotaEntity? Entity, Error Error) ReadResult(ref ResponseReader response)
    {
        var error = response.ReadItemError();
        return (QuotasMessage.DecodeEntity(QuotasMessage.ReadEntity(ref response)), error);
    }

    /// <param name="Limits">A null value removes the limit.</param>
    private sealed record Entry(List<(string Type, string? Name)> Entity, List<(string Name, double? Value)> Limits);
}
