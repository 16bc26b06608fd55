using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// The serialized progress of replicas that are being copied. Fields that are added later must be optional. Immutable.
/// </summary>
/// <param name="BytesLeft">The remaining bytes, as far as the sizes are known.</param>
/// <param name="BytesPerSecond">
/// The average rate since the remaining bytes peaked. Null until some data has been copied.
/// </param>
/// <param name="SecondsLeft">The estimated remaining time. Null while there is no estimate.</param>
/// <param name="Partitions">
/// The partitions with the most remaining bytes and a count of the rest, such as <c>orders-3, orders-5 and 12 more</c>.
/// Empty if none is reported.
/// </param>
public sealed record CopyProgressData(long BytesLeft, long? BytesPerSecond, long? SecondsLeft, string Partitions)
{
    /// <summary>
    /// Returns text such as <c>3.1 GiB left at 48 MiB/s, about 00:01:07; copying orders-3, orders-5</c>, or an empty
    /// string if nothing remains.
    /// </summary>
    public override string ToString() => string.Join("; ", DescriptionParts());

    private IEnumerable<string> DescriptionParts()
    {
        if (BytesLeft > 0)
            yield return $"{ByteSize.Format(BytesLeft)} left"
                + (
                    BytesPerSecond is { } rate && SecondsLeft is { } seconds
                        ? $" at {ByteSize.Format(rate)}/s, about {TimeSpan.FromSeconds(seconds):c}"
                        : ""
                );
        if (Partitions.Length > 0)
            yield return $"copying {Partitions}";
    }
}
