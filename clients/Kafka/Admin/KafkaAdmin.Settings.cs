using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads and alters the configuration of brokers. It does not use Confluent's client, which blocks on a broker that
// joined after its last metadata refresh, and rejects the empty resource name that Kafka uses for the cluster-wide
// default.
public sealed partial class KafkaAdmin
{
    /// <summary>Queries all brokers concurrently, because each broker reports only its own configuration.</summary>
    /// <exception cref="ServerApiException">A broker did not respond.</exception>
    public async Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken)
    {
        var cluster = await DescribeClusterAsync(cancellationToken);
        var settings = await Task.WhenAll(
            cluster.Brokers.Select(broker => DescribeSettingsAsync(broker, cancellationToken))
        );
        var byBroker = cluster
            .Brokers.Zip(settings)
            .ToImmutableSortedDictionary(pair => pair.First.Id, pair => pair.Second);
        return new ClusterSettingsView(cluster.ClusterId, byBroker);
    }

    public async Task<bool> HasBrokerConfigAsync(string name, CancellationToken cancellationToken)
    {
        var brokers = await ListBrokersAsync(cancellationToken);
        return (await ReadSettingsAsync(brokers[0], cancellationToken)).Any(setting => setting.Name == name);
    }

    /// <exception cref="ServerApiException">
    /// Kafka rejected the change, or the broker is not live or did not respond. For the cluster-wide default, no broker
    /// responded.
    /// </exception>
    public async Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        var brokers = await ListBrokersAsync(cancellationToken);
        if (broker is not { } id)
        {
            await _calls.RequestAnyAsync(brokers, AlterConfigsMessage.ForAllBrokers(changes), cancellationToken);
            return;
        }

        var request = AlterConfigsMessage.ForBroker(id, changes);
        var target = brokers.FirstOrDefault(candidate => candidate.Id == id)
            ?? throw new ServerApiException(isRejection: false, $"{request.Operation}: the broker is not registered");
        await _calls.RequestAsync(target, request, cancellationToken);
    }

    public async Task ValidateBrokerConfigAsync(
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        var brokers = await ListBrokersAsync(cancellationToken);
        await _calls.RequestAnyAsync(brokers, AlterConfigsMessage.ValidateForAllBrokers(changes), cancellationToken);
    }

    /// <summary>
    /// Makes the broker reload its keystore by deleting a setting that is not set. Any change to a broker's own dynamic
    /// configuration triggers the reload, and this change leaves no value that would later override the broker's
    /// configuration file. Source: KIP-226 and KAFKA-14136.
    /// </summary>
    public Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken) =>
        AlterBrokerConfigAsync(
            broker,
            new Dictionary<string, string?> { [$"listener.name.{listener}.ssl.keystore.location"] = null },
            cancellationToken
        );

    private async Task<ImmutableSortedDictionary<string, BrokerSetting>> DescribeSettingsAsync(
        BrokerView broker,
        CancellationToken cancellationToken
    ) =>
        (await ReadSettingsAsync(broker, cancellationToken))
            .Select(setting => KeyValuePair.Create(setting.Name, ToBrokerSetting(setting)))
            .Where(setting => setting.Value != BrokerSetting.None)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    private async Task<ImmutableArray<SettingResponse>> ReadSettingsAsync(
        BrokerView broker,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForBroker(broker.Id);
        var response = SingleResponse(request.Operation, await _calls.RequestAsync(broker, request, cancellationToken));
        if (response.Error.IsError)
            throw KafkaErrors.ToException(request.Operation, response.Error);
        return response.Settings;
    }

    private static ConfigsResponse SingleResponse(string operation, ImmutableArray<ConfigsResponse> responses) =>
        responses is [var response]
            ? response
            : throw new ServerApiException(isRejection: false, $"{operation}: the response is malformed");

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
