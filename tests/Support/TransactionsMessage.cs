using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// ListTransactions, versions 0 and 1, which the product does not know. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_ListTransactions.
/// </summary>
internal static class TransactionsMessage
{
    private const string Operation = "list transactions";
    private const ApiKey Key = (ApiKey)66;

    /// <summary>Counts the transactional IDs that a broker coordinates.</summary>
    public static BrokerRequest<int> Count { get; } =
        new(Operation, new ApiRange(Key, 0, 1), Write, Read) { IsRead = true };

    private static byte[] Write(short version)
    {
        var request = new RequestWriter(Key, version).ArrayLength(0).ArrayLength(0); // all states and producers
        if (version >= 1)
            request.Int64(-1); // any duration
        return request.NoTags().ToArray();
    }

    private static int Read(short version, byte[] bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        response.ReadArrayLength(); // no unknown states
        return response.ReadArrayLength();
    }
}
