using System.Collections.Immutable;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Reads the SCRAM credentials, ACLs and quotas of users, and combines concurrent calls. The requests are shared, so no
/// caller can cancel them. Each has a timeout. Thread-safe.
/// </summary>
internal sealed class KafkaUserReader
{
    private const int MaxUsersPerBatch = 1_000;

    /// <summary>
    /// A request for ACLs or quotas has one filter, which selects one user or all. A batch of at most this many users
    /// sends one request per user.
    /// </summary>
    private const int MaxFilteredUsers = 4;

    /// <summary>
    /// An estimate of how many ACLs cost as much to transfer as one request. The batch size from which all ACLs are
    /// read grows with their number, so the cost per user does not.
    /// </summary>
    private const int AclsPerRequest = 2_000;

    /// <summary>Like <see cref="AclsPerRequest"/>, for quota entities.</summary>
    private const int QuotasPerRequest = 250;

    private readonly KafkaMetadata _metadata;
    private readonly Func<CancellationToken, Task<ImmutableSortedDictionary<string, UserView>>> _describeAll;
    private readonly KafkaBatcher<string, ImmutableSortedDictionary<string, UserView>> _reads;
    private volatile int _lastAclCount;
    private volatile int _lastQuotaCount;

    public KafkaUserReader(KafkaMetadata metadata)
    {
        _metadata = metadata;
        _describeAll = KafkaBatcher.Share(DescribeAllAsync);
        _reads = new(_ => null, _ => 1, MaxUsersPerBatch, DescribeNamedAsync);
    }

    /// <inheritdoc cref="IKafkaUsers.DescribeUsersAsync"/>
    public Task<ImmutableSortedDictionary<string, UserView>> DescribeAsync(
        string? name,
        CancellationToken cancellationToken
    ) => name is null ? _describeAll(cancellationToken) : _reads.RequestAsync(name, cancellationToken);

    private async Task<ImmutableSortedDictionary<string, UserView>> DescribeAllAsync()
    {
        var users = await ReadAsync(names: null);
        return users.Select(users.Iterations.Keys.Concat(users.Acls.Keys).Concat(users.Quotas.Keys));
    }

    private async Task<IReadOnlyList<CallResult<ImmutableSortedDictionary<string, UserView>>>> DescribeNamedAsync(
        IReadOnlyList<string> calls
    )
    {
        var users = await ReadAsync(calls.ToHashSet(StringComparer.Ordinal));
        return
        [
            .. calls.Select(name => new CallResult<ImmutableSortedDictionary<string, UserView>>(users.Select([name]))),
        ];
    }

    /// <param name="names">Null for all users.</param>
    private async Task<UserTables> ReadAsync(HashSet<string>? names)
    {
        var iterations = _metadata.RequestAsync(PasswordsMessage.Create(names), CancellationToken.None);
        var acls = ReadAclsAsync(names);
        var quotas = ReadQuotasAsync(names);
        await Task.WhenAll(iterations, acls, quotas);
        return new UserTables(await iterations, await acls, await quotas);
    }

    private async Task<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> ReadAclsAsync(HashSet<string>? names)
    {
        if (names is null)
            return await _metadata.RequestAsync(AclsMessage.Create(user: null), CancellationToken.None);
        if (names.Count > MaxFilteredUsers + (_lastAclCount / AclsPerRequest))
        {
            var response = await _metadata.RequestAsync(AclsMessage.ForUsers(names), CancellationToken.None);
            _lastAclCount = response.TotalCount;
            return response.ByUser;
        }

        var acls = ImmutableDictionary<string, ImmutableHashSet<AclBinding>>.Empty;
        foreach (var name in names)
            acls = acls.SetItems(await _metadata.RequestAsync(AclsMessage.Create(name), CancellationToken.None));
        return acls;
    }

    private async Task<Dictionary<string, QuotaLimits>> ReadQuotasAsync(HashSet<string>? names)
    {
        var quotas = new Dictionary<string, QuotaLimits>(StringComparer.Ordinal);
        if (names is null || names.Count > MaxFilteredUsers + (_lastQuotaCount / QuotasPerRequest))
        {
            var all = await _metadata.RequestAsync(QuotasMessage.Request, CancellationToken.None);
            _lastQuotaCount = all.Count;
            AddUserQuotas(quotas, all);
            return quotas;
        }

        foreach (var name in names)
            AddUserQuotas(quotas, await _metadata.RequestAsync(QuotasMessage.ForUser(name), CancellationToken.None));
        return quotas;
    }

    /// <summary>Adds the quotas that apply to a named user, whatever its client id.</summary>
    private static void AddUserQuotas(
        Dictionary<string, QuotaLimits> quotas,
        ImmutableDictionary<QuotaEntity, QuotaLimits> response
    )
    {
        foreach (var (entity, limits) in response)
        {
            if (entity is { User.Value: { } user, ClientId: null })
                quotas[user] = limits;
        }
    }

    private sealed record UserTables(
        ImmutableDictionary<string, int> Iterations,
        ImmutableDictionary<string, ImmutableHashSet<AclBinding>> Acls,
        Dictionary<string, QuotaLimits> Quotas
    )
    {
        /// <summary>Returns those of the users that have a password, ACLs or quotas.</summary>
        public ImmutableSortedDictionary<string, UserView> Select(IEnumerable<string> names) =>
            names
                .Distinct(StringComparer.Ordinal)
                .Where(name => Iterations.ContainsKey(name) || Acls.ContainsKey(name) || Quotas.ContainsKey(name))
                .ToImmutableSortedDictionary(name => name, ViewOf, StringComparer.Ordinal);

        private UserView ViewOf(string name) =>
            new(
                Iterations.TryGetValue(name, out var iterations) ? iterations : null,
                Acls.GetValueOrDefault(name, []),
                Quotas.GetValueOrDefault(name, QuotaLimits.None)
            );
    }
}
