namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>An inclusive range of versions of one Kafka API. Immutable.</summary>
internal sealed record ApiRange(ApiKey Key, short MinVersion, short MaxVersion)
{
    /// <summary>If set, the client uses a later version only if the broker requires it.</summary>
    public short? Preferred { get; init; }

    /// <summary>Returns the highest or the preferred version in both ranges, or null if they do not overlap.</summary>
    public short? Negotiate(ApiRange broker)
    {
        var (lowest, highest) = (Math.Max(MinVersion, broker.MinVersion), Math.Min(MaxVersion, broker.MaxVersion));
        return lowest <= highest ? Math.Clamp(Preferred ?? highest, lowest, highest) : null;
    }

    public override string ToString() => MinVersion == MaxVersion ? $"{MinVersion}" : $"{MinVersion} to {MaxVersion}";
}
