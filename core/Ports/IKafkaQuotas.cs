namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Manages the client quotas of one Kafka cluster. Failures throw <see cref="ServerApiException"/>. Implementations
/// are thread-safe.
/// </summary>
public interface IKafkaQuotas
{
    /// <summary>Returns all configured quotas. A broker may report a change with a short delay.</summary>
    Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(CancellationToken cancellationToken);

    /// <summary>Atomically sets all limits of an entity. If Kafka rejects one limit, none is changed.</summary>
    /// <param name="limits">The new limits. A null limit is removed.</param>
    Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken);
}
