namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Reads and upgrades the finalized feature levels of one Kafka cluster. Failures throw
/// <see cref="ServerApiException"/>. Implementations are thread-safe.
/// </summary>
public interface IKafkaFeatures
{
    /// <summary>
    /// The error code INVALID_UPDATE_VERSION, which Kafka reports if a node does not support a level.
    /// </summary>
    const int UnsupportedLevel = 95;

    /// <summary>
    /// Returns the supported and finalized feature levels. The call fails only if no broker reports its features.
    /// </summary>
    Task<FeaturesView> DescribeFeaturesAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Atomically upgrades feature levels. The call fails while any node does not support a level, and a retry succeeds
    /// once all nodes do. Kafka before 4.0 reports an error for each feature that cannot be upgraded. Later versions
    /// report only the first.
    /// </summary>
    /// <param name="levels">The new level of each feature, which must not be lower than its current level.</param>
    /// <param name="validateOnly">Whether to only check that the upgrade would succeed.</param>
    Task UpgradeFeaturesAsync(
        IReadOnlyDictionary<string, int> levels,
        bool validateOnly,
        CancellationToken cancellationToken
    );
}
