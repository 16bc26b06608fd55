using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Queries each live broker for the password and the ACLs of one user.
public sealed partial class KafkaAdmin
{
    public async Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
        string name,
        CancellationToken cancellationToken
    )
    {
        var brokers = await ListBrokersAsync(cancellationToken);
        var views = await Task.WhenAll(brokers.Select(broker => DescribeUserAtAsync(broker, name, cancellationToken)));
        return brokers.Zip(views).ToImmutableSortedDictionary(pair => pair.First.Id, pair => pair.Second);
    }

    private async Task<BrokerUserView> DescribeUserAtAsync(
        BrokerView broker,
        string name,
        CancellationToken cancellationToken
    )
    {
        var passwords = await _calls.RequestAsync(broker, PasswordsMessage.Create([name]), cancellationToken);
        var acls = await _calls.RequestAsync(broker, UserAcls.Create(name), cancellationToken);
        return new BrokerUserView(passwords.ContainsKey(name), acls.GetValueOrDefault(name, []))
        {
            Iterations = passwords.TryGetValue(name, out var count) ? count : null,
        };
    }
}
