using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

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
    private readonly Func<CancellationToken, Task<UserListing>> _describeAll;
    private readonly KafkaBatcher<string, UserListing> _reads;
    private volatile int _lastAclCount;
    private volatile int _lastQuotaCount;
    private uint _listings;

    public KafkaUserReader(KafkaMetadata metadata)
    {
        _metadata = metadata;
        _describeAll = KafkaBatcher.Share(DescribeAllAsync);
        _reads = new(_ => null, _ => 1, MaxUsersPerBatch, DescribeNamedAsync);
    }

    /// <inheritdoc cref="IKafkaUsers.DescribeUsersAsync"/>
    public async Task<ImmutableSortedDictionary<string, UserView>> DescribeAsync(
        string? name,
        CancellationToken cancellationToken
    )
    {
        var listing = await ListAsync(name, cancellationToken);
        if (listing.Failures.FirstOrDefault() is { } failure)
            throw failure;
        return name is null
            ? await LostPasswords.RemoveFromAsync(
                listing.Users,
                _metadata,
                Interlocked.Increment(ref _listings),
                cancellationToken
            )
            : listing.Users;
    }

    /// <inheritdoc cref="IKafkaAdmin.ListUsersAsync"/>
    public Task<UserListing> ListAsync(string? name, CancellationToken cancellationToken) =>
        name is null ? _describeAll(cancellationToken) : _reads.RequestAsync(name, cancellationToken);

    private async Task<UserListing> DescribeAllAsync()
    {
        var acls = _metadata.RequestAsync(UserAcls.All, CancellationToken.None);
        var users = await ReadAsync(names: null, async () => await AddResourceIdsIfNumericAsync((await acls).ByUser));
        var listing = users.Select(users.Names);
        return listing.AclsFailure is null ? listing with { UnknownAcls = (await acls).Unknown } : listing;
    }

    private async Task<IReadOnlyList<CallResult<UserListing>>> DescribeNamedAsync(IReadOnlyList<string> calls)
    {
        var names = calls.ToHashSet(StringComparer.Ordinal);
        var users = await ReadAsync(names, () => ReadAclsAsync(names));
        return [.. calls.Select(name => new CallResult<UserListing>(users.Select([name])))];
    }

    /// <param name="names">Null for all users.</param>
    private async Task<UserTables> ReadAsync(
        HashSet<string>? names,
        Func<Task<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>>> readAcls
    )
    {
        var iterations = TryReadAsync(() =>
            _metadata.RequestAsync(PasswordsMessage.Create(names), CancellationToken.None)
        );
        var acls = TryReadAsync(readAcls);
        var quotas = TryReadAsync(() => ReadQuotasAsync(names));
        await Task.WhenAll(iterations, acls, quotas);
        return new UserTables(await iterations, await acls, await quotas);
    }

    private static async Task<CallResult<T>> TryReadAsync<T>(Func<Task<T>> read)
    {
        try
        {
            return new CallResult<T>(await read());
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return new CallResult<T>(default, rejection);
        }
    }

    private async Task<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> ReadAclsAsync(HashSet<string> names)
    {
        if (names.Count > MaxFilteredUsers + (_lastAclCount / AclsPerRequest))
        {
            var response = await _metadata.RequestAsync(UserAcls.ForUsers(names), CancellationToken.None);
            _lastAclCount = response.TotalCount;
            return names.Any(IsResourceId) ? await AddResourceIdsAsync(response.ByUser) : response.ByUser;
        }

        var acls = ImmutableDictionary<string, ImmutableHashSet<AclBinding>>.Empty;
        foreach (var name in names)
            acls = acls.SetItems(await _metadata.RequestAsync(UserAcls.Create(name), CancellationToken.None));
        return acls;
    }

    private async Task<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> AddResourceIdsIfNumericAsync(
        ImmutableDictionary<string, ImmutableHashSet<AclBinding>> acls
    ) => acls.Keys.Any(name => name.All(char.IsAsciiDigit)) ? await AddResourceIdsAsync(acls) : acls;

    /// <summary>
    /// Adds the ACLs of Confluent Cloud's accounts under their resource IDs, such as <c>sa-1a2b3c</c>. An unfiltered
    /// request reports them under numeric IDs, so they would look missing. Other clusters add nothing.
    /// </summary>
    private async Task<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> AddResourceIdsAsync(
        ImmutableDictionary<string, ImmutableHashSet<AclBinding>> acls
    ) =>
        acls.SetItems(
            await _metadata.RequestAsync(UserAcls.Create(KafkaPrincipal.NameOf("UserV2:*")), CancellationToken.None)
        );

    private static bool IsResourceId(string name) =>
        name.StartsWith("sa-", StringComparison.Ordinal) || name.StartsWith("u-", StringComparison.Ordinal);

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

    private sealed class UserTables(
        CallResult<ImmutableDictionary<string, int>> iterations,
        CallResult<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> acls,
        CallResult<Dictionary<string, QuotaLimits>> quotas
    )
    {
        private readonly ImmutableDictionary<string, int> _iterations = iterations.Value
            ?? ImmutableDictionary<string, int>.Empty;
        private readonly ImmutableDictionary<string, ImmutableHashSet<AclBinding>> _acls = acls.Value
            ?? ImmutableDictionary<string, ImmutableHashSet<AclBinding>>.Empty;
        private readonly Dictionary<string, QuotaLimits> _quotas = quotas.Value ?? [];
        private readonly UserListing _failures = new(ImmutableSortedDictionary<string, UserView>.Empty)
        {
            PasswordsFailure = iterations.Failure,
            AclsFailure = acls.Failure,
            QuotasFailure = quotas.Failure,
        };

        public IEnumerable<string> Names => _iterations.Keys.Concat(_acls.Keys).Concat(_quotas.Keys);

        /// <summary>Returns those of the users that have a password, ACLs or quotas.</summary>
        public UserListing Select(IEnumerable<string> names) =>
            _failures with
            {
                Users = names
                    .Distinct(StringComparer.Ordinal)
                    .Where(name =>
                        _iterations.ContainsKey(name) || _acls.ContainsKey(name) || _quotas.ContainsKey(name)
                    )
                    .ToImmutableSortedDictionary(name => name, ViewOf, StringComparer.Ordinal),
            };

        private UserView ViewOf(string name) =>
            new(
                _iterations.TryGetValue(name, out var count) ? count : null,
                _acls.GetValueOrDefault(name, []),
                _quotas.GetValueOrDefault(name, QuotaLimits.None)
            );
    }
}
