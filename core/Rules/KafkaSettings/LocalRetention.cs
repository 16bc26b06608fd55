namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>The local retention of tiered storage, in time or size. Source: KIP-405.</summary>
internal static class LocalRetention
{
    /// <summary>The value that makes the local retention equal to the total retention.</summary>
    public const long SameAsTotal = -2;

    private const long Unlimited = -1;

    /// <summary>Returns whether the local retention keeps more than the total. A negative total is unlimited.</summary>
    public static bool Exceeds(long local, long total) => total >= 0 && (local == Unlimited || local > total);
}
