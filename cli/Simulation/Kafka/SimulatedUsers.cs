namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Stores the passwords and ACLs of one cluster, and combines them with its quotas. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedUsers(SimulatedQuotas quotas)
{
    private ImmutableSortedDictionary<string, (string Text, int Iterations)> _passwords =
        ImmutableSortedDictionary.Create<string, (string Text, int Iterations)>(StringComparer.Ordinal);
    private ImmutableSortedDictionary<string, ImmutableHashSet<AclBinding>> _acls = ImmutableSortedDictionary.Create<
        string,
        ImmutableHashSet<AclBinding>
    >(StringComparer.Ordinal);
    private ImmutableHashSet<string> _lostPasswords = [];
    private bool _doesDamagedBrokerRespond;

    /// <summary>Whether the brokers enforce ACLs. Without an authorizer, they reject requests to create ACLs.</summary>
    public bool HasAuthorizer { get; set; }

    /// <param name="name">The user name; null for all users, without the passwords that one broker has lost.</param>
    public ImmutableSortedDictionary<string, UserView> View(string? name) =>
        _passwords
            .Keys.Concat(_acls.Keys)
            .Concat(quotas.Users)
            .Distinct(StringComparer.Ordinal)
            .Where(user => name is null || user == name)
            .ToImmutableSortedDictionary(
                user => user,
                user =>
                    (name is null || _doesDamagedBrokerRespond) && IsLost(user)
                        ? ViewOf(user) with
                        {
                            Iterations = null,
                        }
                        : ViewOf(user),
                StringComparer.Ordinal
            );

    public bool Accepts(string user, string password) =>
        _passwords.TryGetValue(user, out var credential) && credential.Text == password && !IsLost(user);

    /// <summary>Returns the response of a broker that has not lost its passwords.</summary>
    public LoginResult LogIn(string user, string password) =>
        PasswordOf(user) is not { } current ? LoginResult.NoPassword
        : current == password ? LoginResult.Accepted
        : LoginResult.Rejected;

    /// <summary>Makes one broker lose every password until that password is set again.</summary>
    /// <param name="onRespondingBroker">Whether that broker also answers the requests for a single user.</param>
    public void LosePasswords(bool onRespondingBroker)
    {
        _lostPasswords = [.. _passwords.Keys];
        _doesDamagedBrokerRespond = onRespondingBroker;
    }

    public string? PasswordOf(string user) => _passwords.TryGetValue(user, out var credential) ? credential.Text : null;

    public bool SetPassword(string user, Password password, int iterations)
    {
        if (iterations is < 4096 or > 16_384)
            throw TopicRules.Rejection("Too few or too many iterations");
        _passwords = _passwords.SetItem(user, (password.Reveal(), iterations));
        _lostPasswords = _lostPasswords.Remove(user);
        return true;
    }

    public bool RemovePassword(string user)
    {
        var existed = _passwords.ContainsKey(user);
        _passwords = _passwords.Remove(user);
        return existed;
    }

    public bool AddAcls(string user, IReadOnlyCollection<AclBinding> acls)
    {
        if (!HasAuthorizer)
            throw new ServerApiException(isRejection: false, "SecurityDisabled: No Authorizer is configured.");
        _acls = _acls.SetItem(user, _acls.GetValueOrDefault(user, []).Union(acls));
        return true;
    }

    public bool RemoveAcls(string user, IReadOnlyCollection<AclBinding> acls)
    {
        var remaining = _acls.GetValueOrDefault(user, []).Except(acls);
        _acls = remaining.IsEmpty ? _acls.Remove(user) : _acls.SetItem(user, remaining);
        return true;
    }

    /// <summary>Discards the state when the cluster and its metadata are deleted.</summary>
    public void Reset() => (_passwords, _acls) = (_passwords.Clear(), _acls.Clear());

    private bool IsLost(string user) => _lostPasswords.Contains(user);

    private UserView ViewOf(string user) =>
        new(
            _passwords.TryGetValue(user, out var password) ? password.Iterations : null,
            _acls.GetValueOrDefault(user, []),
            quotas.All.GetValueOrDefault(new QuotaEntity { User = new(user) }, QuotaLimits.None)
        );
}
