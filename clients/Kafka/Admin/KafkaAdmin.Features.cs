using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads the feature levels of all brokers.
public sealed partial class KafkaAdmin
{
    /// <summary>
    /// Takes the finalized features from the broker with the highest epoch, because a broker may lag behind the others.
    /// </summary>
    public async Task<FeaturesView> DescribeFeaturesAsync(CancellationToken cancellationToken)
    {
        var responses = await _calls.RequestEachAsync(
            await ListBrokersAsync(cancellationToken),
            ApiVersionsMessage.Request,
            cancellationToken
        );
        var latest = responses.Values.OfType<Observed<BrokerVersions>.Known>().MaxBy(known => known.Value.Epoch)?.Value
            ?? throw new ServerApiException(
                isRejection: false,
                $"{ApiVersionsMessage.Request.Operation}: "
                    + $"{string.Join("; ", responses.Values.OfType<Observed<BrokerVersions>.Unknown>().Select(unknown => unknown.Reason))}"
            );
        return new FeaturesView(
            latest.Finalized,
            responses.ToImmutableSortedDictionary(broker => broker.Key, broker => SupportedFeatures(broker.Value))
        );
    }

    private static Observed<ImmutableSortedDictionary<string, FeatureLevels>> SupportedFeatures(
        Observed<BrokerVersions> response
    ) =>
        response switch
        {
            Observed<BrokerVersions>.Known known => new Observed<
                ImmutableSortedDictionary<string, FeatureLevels>
            >.Known(known.Value.Supported),
            Observed<BrokerVersions>.Unknown unknown => new Observed<
                ImmutableSortedDictionary<string, FeatureLevels>
            >.Unknown(unknown.Reason),
            _ => throw new System.Diagnostics.UnreachableException(),
        };
}
