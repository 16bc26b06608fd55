using Confluent.Kafka;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// UnregisterBroker, version 0, which removes a broker's registration. Pure. Source: KIP-631 and
/// https://kafka.apache.org/protocol#The_Messages_UnregisterBroker.
/// </summary>
internal static class UnregisterMessage
{
    private const ApiKey Key = ApiKey.UnregisterBroker;

    /// <summary>Creates a request whose result is false if the broker was not registered.</summary>
    public static BrokerRequest<bool> Create(int broker)
    {
        var operation = $"unregister broker {broker}";
        return new(
            operation,
            new ApiRange(Key, 0, 0),
            version => new RequestWriter(Key, version).Int32(broker).NoTags().ToArray(),
            (_, response) => Read(operation, response)
        );
    }

    private static bool Read(string operation, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var (error, message) = (response.ReadInt16(), response.ReadString());
        if ((ErrorCode)error == KafkaErrors.BrokerIdNotRegistered)
            return false;
        KafkaErrors.ThrowIfError(operation, error, message);
        return true;
    }
}
