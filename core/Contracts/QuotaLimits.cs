namespace GitOpsKafka.Core.Contracts;

/// <summary>
/// The quotas of a <see cref="QuotaEntity"/>, each greater than 0. A quota that is not set is null, and the quota of a
/// less specific entity applies if there is one. Immutable. Source:
/// https://kafka.apache.org/documentation/#design_quotas.
/// </summary>
public sealed record QuotaLimits
{
    public static QuotaLimits None { get; } = new();

    /// <summary>The bytes per second that can be written to each broker.</summary>
    public long? ProducerByteRate { get; init; }

    /// <summary>The bytes per second that can be read from each broker.</summary>
    public long? ConsumerByteRate { get; init; }

    /// <summary>The share of one thread's time on each broker, in percent. 200 means two threads.</summary>
    public double? RequestPercentage { get; init; }

    /// <summary>The number of partitions that can be created or deleted per second. Source: KIP-599.</summary>
    public double? ControllerMutationRate { get; init; }

    /// <summary>
    /// The new connections per second to each broker. This is the only quota of an address, and no other entity has it.
    /// Source: KIP-612.
    /// </summary>
    public int? ConnectionCreationRate { get; init; }

    /// <summary>Rounds to a double, as Kafka does. It could otherwise never confirm a very large rate.</summary>
    public static long ToByteRate(decimal bytes) => long.CreateSaturating<double>(long.CreateSaturating(bytes));

    /// <summary>Lists the quotas that are set, such as <c>producerByteRate=1000, requestPercentage=50</c>.</summary>
    public override string ToString()
    {
        (string Name, double? Value)[] all =
        [
            ("producerByteRate", ProducerByteRate),
            ("consumerByteRate", ConsumerByteRate),
            ("requestPercentage", RequestPercentage),
            ("controllerMutationRate", ControllerMutationRate),
            ("connectionCreationRate", ConnectionCreationRate),
        ];
        return string.Join(
            ", ",
            all.Where(limit => limit.Value is not null).Select(limit => $"{limit.Name}={limit.Value}")
        );
    }
}
