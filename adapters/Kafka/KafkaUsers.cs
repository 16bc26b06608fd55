using System.Collections.Immutable;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>Reads and alters SCRAM credentials and ACLs. Thread-safe.</summary>
internal sealed class KafkaUsers(
    KafkaMetadata metadata,
    BrokerCalls calls,
    Func<CancellationToken, Task<KafkaView>> describeCluster
) : IKafkaUsers
{
    /// <summary>In ZooKeeper mode, only the controller accepts changes to SCRAM credentials.</summary>
    private readonly ControllerCalls _controller = new(calls, describeCluster);

    public async Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
        string? name,
        CancellationToken cancellationToken
    )
    {
        var passwords = await metadata.RequestAsync(PasswordsMessage.Create(name), cancellationToken);
        var acls = await metadata.RequestAsync(AclsMessage.Create(name), cancellationToken);
        var quotas = (
            await metadata.RequestAsync(
                name is null ? QuotasMessage.Request : QuotasMessage.ForUser(name),
                cancellationToken
            )
        )
            .Where(quota => quota.Key is { User.Value: not null, ClientId: null })
            .ToDictionary(quota => quota.Key.User!.Value!, quota => quota.Value, StringComparer.Ordinal);
        return passwords
            .Keys.Concat(acls.Keys)
            .Concat(quotas.Keys)
            .Distinct(StringComparer.Ordinal)
            .ToImmutableSortedDictionary(
                user => user,
                user => new UserView(
                    passwords.TryGetValue(user, out var iterations) ? iterations : null,
                    acls.GetValueOrDefault(user, []),
                    quotas.GetValueOrDefault(user, QuotaLimits.None)
                ),
                StringComparer.Ordinal
            );
    }

    public Task SetPasswordAsync(string user, Password password, int iterations, CancellationToken cancellationToken) =>
        _controller.RequestAsync(SetPasswordMessage.Set(user, password, iterations), cancellationToken);

    public Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken) =>
        _controller.RequestAsync(SetPasswordMessage.Remove(user), cancellationToken);

    public Task AddAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken) =>
        metadata.RequestAsync(AlterAclsMessage.Add(user, acls), cancellationToken);

    public Task RemoveAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) => metadata.RequestAsync(AlterAclsMessage.Remove(user, acls), cancellationToken);
}
