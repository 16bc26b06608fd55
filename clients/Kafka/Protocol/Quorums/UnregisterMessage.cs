using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// UnregisterBroker, version 0, which removes a broker's registration. Pure. Source: KIP-631 and
/// https://kafka.apache.org/protocol#The_Messages_UnregisterBroker.
/// </summary>
internal static class UnregisterMessage
{
    /// <summary>Creates a request whose result is false if the broker was not registered.</summary>
    public static BrokerRequest<bool> Create(int broker)
    {
        var operation = $"unregister broker {broker}";
        return new(
            operation,
            new ApiRange(ApiKey.UnregisterBroker, 0, 0),
            request => request.Int32(broker),
            (ref response) => Read(operation, ref response)
        );
    }

    private static bool Read(string operation, ref ResponseReader response)
    {
        var (error, message) = (response.ReadInt16(), response.ReadString());
        if ((ErrorCode)error == KafkaErrors.BrokerIdNotRegistered)
            return false;
        KafkaErrors.ThrowIfError(operation, error, message);
        return true;
    }
}
