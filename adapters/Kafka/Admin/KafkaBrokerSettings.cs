using System.Collections.Immutable;
using Confluent.Kafka.Admin;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// Reads and alters the configuration of brokers. It does not use Confluent's client, which blocks on a broker that
/// joined after its last metadata refresh, and rejects the empty resource name that Kafka uses for the cluster-wide
/// default. Thread-safe.
/// </summary>
internal sealed class KafkaBrokerSettings(BrokerCalls calls)
{
    /// <summary>Queries all brokers concurrently, because each broker reports only its own configuration.</summary>
    /// <exception cref="ServerApiException">A broker did not respond.</exception>
    public async Task<ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>> DescribeAsync(
        ImmutableArray<BrokerView> brokers,
        CancellationToken cancellationToken
    )
    {
        var settings = await Task.WhenAll(brokers.Select(broker => DescribeAsync(broker, cancellationToken)));
        return brokers.Zip(settings).ToImmutableSortedDictionary(pair => pair.First.Id, pair => pair.Second);
    }

    /// <inheritdoc cref="IKafkaAdmin.HasBrokerConfigAsync"/>
    public async Task<bool> HasAsync(BrokerView broker, string name, CancellationToken cancellationToken) =>
        (await ReadAsync(broker, cancellationToken)).Any(setting => setting.Name == name);

    /// <summary>Alters the dynamic configuration of one broker, or the cluster-wide default.</summary>
    /// <param name="brokers">The live brokers.</param>
    /// <param name="broker">The broker id; null for the cluster-wide default.</param>
    /// <param name="changes">The new values. A null value deletes the setting.</param>
    /// <exception cref="ServerApiException">
    /// Kafka rejected the change, or the broker is not live or did not respond. For the cluster-wide default, no broker
    /// responded.
    /// </exception>
    public Task AlterAsync(
        ImmutableArray<BrokerView> brokers,
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        if (broker is not { } id)
            return calls.RequestAnyAsync(brokers, AlterConfigsMessage.ForAllBrokers(changes), cancellationToken);
        var request = AlterConfigsMessage.ForBroker(id, changes);
        var target = brokers.FirstOrDefault(candidate => candidate.Id == id)
            ?? throw new ServerApiException(isRejection: false, $"{request.Operation}: the broker is not registered");
        return calls.RequestAsync(target, request, cancellationToken);
    }

    /// <summary>Validates a change of the settings that all brokers share, without applying it.</summary>
    /// <exception cref="ServerApiException">Kafka rejects the change, or no broker responds.</exception>
    public Task ValidateAsync(
        ImmutableArray<BrokerView> brokers,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => calls.RequestAnyAsync(brokers, AlterConfigsMessage.ValidateForAllBrokers(changes), cancellationToken);

    private async Task<ImmutableSortedDictionary<string, BrokerSetting>> DescribeAsync(
        BrokerView broker,
        CancellationToken cancellationToken
    ) =>
        (await ReadAsync(broker, cancellationToken))
            .Select(setting => KeyValuePair.Create(setting.Name, ToBrokerSetting(setting)))
            .Where(setting => setting.Value != BrokerSetting.None)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    private async Task<ImmutableArray<SettingResponse>> ReadAsync(
        BrokerView broker,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForBroker(broker.Id);
        if (await calls.RequestAsync(broker, request, cancellationToken) is not [var response])
            throw new ServerApiException(
                isRejection: false,
                $"{request.Operation}: the broker's response is malformed"
            );
        if (response.Error.IsError)
            throw KafkaErrors.ToException(request.Operation, response.Error);
        return response.Settings;
    }

    /// <summary>
    /// Extracts the value at each configuration level. A synonym with another name, such as log.retention.hours for
    /// log.retention.ms, counts as a separate setting. Sensitive settings have no value.
    /// </summary>
    private static BrokerSetting ToBrokerSetting(SettingResponse setting)
    {
        string? ValueFrom(ConfigSource source) =>
            setting.Synonyms.FirstOrDefault(synonym => synonym.Source == source && synonym.Name == setting.Name)?.Value;
        return new BrokerSetting(
            ValueFrom(ConfigSource.DynamicBrokerConfig),
            ValueFrom(ConfigSource.DynamicDefaultBrokerConfig),
            ValueFrom(ConfigSource.StaticBrokerConfig)
        );
    }
}
