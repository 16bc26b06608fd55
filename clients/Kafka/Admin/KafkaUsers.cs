using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// Alters SCRAM credentials, ACLs and quotas, reads all quotas, and combines concurrent calls into one request. The
/// requests are shared, so no caller can cancel them. Each has a timeout. Thread-safe.
/// </summary>
internal sealed class KafkaUsers
{
    /// <summary>The lowest number of SCRAM iterations that Kafka accepts.</summary>
    private const int MinIterations = 4096;

    private const int MaxUsersPerRead = 1_000;

    private readonly KafkaBatcher<string, byte[]> _mechanisms;
    private readonly Func<CancellationToken, Task<ImmutableDictionary<QuotaEntity, QuotaLimits>>> _describeQuotas;
    private readonly KafkaBatcher<PasswordChange, bool> _passwordChanges;
    private readonly KafkaBatcher<AclChange, bool> _aclAdditions;
    private readonly KafkaBatcher<AclChange, bool> _aclRemovals;
    private readonly KafkaBatcher<QuotaChange, bool> _quotaChanges;

    /// <param name="controller">In ZooKeeper mode, only the controller accepts changes to SCRAM credentials.</param>
    public KafkaUsers(KafkaMetadata metadata, ControllerCalls controller)
    {
        _mechanisms = new(_ => null, _ => 1, MaxUsersPerRead, ReadMechanismsAsync);
        _describeQuotas = KafkaBatcher.Share(() =>
            metadata.RequestAsync(QuotasMessage.Request, CancellationToken.None)
        );
        _passwordChanges = KafkaBatcher.ForWrites<PasswordChange>(changes =>
            controller.RequestAsync(SetPasswordMessage.Create(changes), CancellationToken.None)
        );
        _aclAdditions = KafkaBatcher.ForWrites<AclChange>(SendAclsAsync);
        _aclRemovals = KafkaBatcher.ForWrites<AclChange>(SendAclsAsync);
        _quotaChanges = KafkaBatcher.ForWrites<QuotaChange>(changes =>
            metadata.RequestAsync(SetQuotaMessage.Create(changes), CancellationToken.None)
        );

        async Task<IReadOnlyList<CallResult<byte[]>>> ReadMechanismsAsync(IReadOnlyList<string> users)
        {
            var request = PasswordsMessage.ForMechanisms(users.ToHashSet(StringComparer.Ordinal));
            var mechanisms = await metadata.RequestAsync(request, CancellationToken.None);
            return [.. users.Select(user => new CallResult<byte[]>([.. mechanisms[user]]))];
        }

        Task<IReadOnlyList<CallResult<bool>>> SendAclsAsync(IReadOnlyList<AclChange> changes) =>
            metadata.RequestAsync(AlterAclsMessage.Create(changes), CancellationToken.None);
    }

    /// <summary>
    /// Hashes the password before the call is queued, so that concurrent callers use all CPUs. The other mechanism goes
    /// first, because a caller that finds the new password does not repeat the call.
    /// </summary>
    public async Task SetPasswordAsync(
        string user,
        Password password,
        int iterations,
        CancellationToken cancellationToken
    )
    {
        var change = PasswordChange.Set(user, password, iterations);
        var mechanisms = await _mechanisms.RequestAsync(user, cancellationToken);
        if (mechanisms.Contains(PasswordsMessage.Sha256) && mechanisms.Contains(PasswordsMessage.Sha512))
            await RemoveAsync(user, PasswordsMessage.Sha256, cancellationToken);
        await _passwordChanges.RequestAsync(change, cancellationToken);
    }

    public async Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken)
    {
        if ((await _mechanisms.RequestAsync(user, cancellationToken)).Contains(PasswordsMessage.Sha256))
            await RemoveAsync(user, PasswordsMessage.Sha256, cancellationToken);
        return await RemoveAsync(user, PasswordsMessage.Sha512, cancellationToken);
    }

    public Task AddAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken) =>
        _aclAdditions.RequestAsync(UserAcls.Change(user, acls, isRemoval: false), cancellationToken);

    public Task RemoveAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) => _aclRemovals.RequestAsync(UserAcls.Change(user, acls, isRemoval: true), cancellationToken);

    public Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
        CancellationToken cancellationToken
    ) => _describeQuotas(cancellationToken);

    public Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken) =>
        _quotaChanges.RequestAsync(new QuotaChange(entity, limits), cancellationToken);

    /// <summary>
    /// Replaces a password with a random one, and removes that. A controller may have lost the password
    /// (<see cref="LostPasswords"/>), which no request reveals. The active controller would then write no removal, and
    /// the brokers would keep accepting the password. A standby would stop with a fatal error when it replays one.
    /// Source: <c>ScramControlManager</c> in Kafka.
    /// </summary>
    private async Task<bool> RemoveAsync(string user, byte mechanism, CancellationToken cancellationToken)
    {
        var random = PasswordChange.Set(user, Password.Create(), MinIterations, mechanism);
        await _passwordChanges.RequestAsync(random, cancellationToken);
        return await _passwordChanges.RequestAsync(PasswordChange.Remove(user, mechanism), cancellationToken);
    }
}
