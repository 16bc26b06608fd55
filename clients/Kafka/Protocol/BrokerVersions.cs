namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// The API versions and features that a broker supports, and its view of the cluster's finalized features. Immutable.
/// </summary>
/// <param name="Requests">The supported versions by API key.</param>
internal sealed record BrokerVersions(ImmutableDictionary<ApiKey, ApiRange> Requests)
{
    /// <summary>The range of supported levels by feature name.</summary>
    public ImmutableSortedDictionary<string, FeatureLevels> Supported { get; init; } =
        ImmutableSortedDictionary.Create<string, FeatureLevels>(StringComparer.Ordinal);

    /// <summary>
    /// The epoch of the finalized features, which increases with each change; -1 if the broker reported none.
    /// </summary>
    public long Epoch { get; init; } = -1;

    /// <summary>The finalized level by feature name.</summary>
    public ImmutableSortedDictionary<string, int> Finalized { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>Returns the best version that both the client and the broker support.</summary>
    /// <exception cref="UnsupportedApiVersionException">There is no common version.</exception>
    public short NegotiateVersion(ApiRange clientRange)
    {
        var brokerRange = Requests.GetValueOrDefault(clientRange.Key);
        return (brokerRange is null ? null : clientRange.Negotiate(brokerRange))
            ?? throw new UnsupportedApiVersionException(clientRange, brokerRange);
    }
}
