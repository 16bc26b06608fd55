namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>An inclusive range of versions of one Kafka API. Immutable.</summary>
internal sealed record ApiRange(ApiKey Key, short MinVersion, short MaxVersion)
{
    /// <summary>Returns the highest version in both ranges, or null if they do not overlap.</summary>
    public short? HighestCommonVersion(ApiRange other) =>
        Math.Min(MaxVersion, other.MaxVersion) is var highest && highest >= Math.Max(MinVersion, other.MinVersion)
            ? highest
            : null;

    public override string ToString() => MinVersion == MaxVersion ? $"{MinVersion}" : $"{MinVersion} to {MaxVersion}";
}
