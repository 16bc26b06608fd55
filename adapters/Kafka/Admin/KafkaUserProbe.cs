using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>Queries each live broker for the password and the ACLs of one user. Thread-safe.</summary>
internal sealed class KafkaUserProbe(KafkaMetadata metadata, BrokerCalls calls)
{
    /// <inheritdoc cref="IKafkaAdmin.DescribeUserPerBrokerAsync"/>
    public async Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeAsync(
        string name,
        CancellationToken cancellationToken
    )
    {
        var brokers = (await metadata.ReadAsync([], cancellationToken)).Cluster.Brokers;
        var views = await Task.WhenAll(brokers.Select(broker => DescribeAsync(broker, name, cancellationToken)));
        return brokers.Zip(views).ToImmutableSortedDictionary(pair => pair.First.Id, pair => pair.Second);
    }

    private async Task<BrokerUserView> DescribeAsync(
        BrokerView broker,
        string name,
        CancellationToken cancellationToken
    )
    {
        var passwords = await calls.RequestAsync(broker, PasswordsMessage.Create([name]), cancellationToken);
        var acls = await calls.RequestAsync(broker, UserAcls.Create(name), cancellationToken);
        return new BrokerUserView(passwords.ContainsKey(name), acls.GetValueOrDefault(name, []))
        {
            Iterations = passwords.TryGetValue(name, out var count) ? count : null,
        };
    }
}
