namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>
/// The users of a cluster, as far as the client may read them. If a part has a failure, that part of every
/// <see cref="UserView"/> is unknown, although it looks empty. Immutable.
/// </summary>
/// <param name="Users">The users by name. A missing user has no password, ACLs or quotas.</param>
public sealed record UserListing(ImmutableSortedDictionary<string, UserView> Users)
{
    /// <summary>Kafka's error code UNSUPPORTED_VERSION.</summary>
    private const int Unsupported = 35;

    /// <summary>Why Kafka rejected the request for the SCRAM credentials, or null.</summary>
    public ServerApiException? PasswordsFailure { get; init; }

    /// <summary>Why Kafka rejected the request for the ACLs, or null.</summary>
    public ServerApiException? AclsFailure { get; init; }

    /// <summary>Why Kafka rejected the request for the quotas, or null.</summary>
    public ServerApiException? QuotasFailure { get; init; }

    /// <summary>The ACLs that <see cref="Users"/> cannot represent. Only a listing of all users has them.</summary>
    public ImmutableArray<UnknownAcl> UnknownAcls { get; init; } = [];

    public bool AreAclsKnown => AclsFailure is null;

    public bool ArePasswordsKnown => PasswordsFailure is null;

    /// <summary>The failures of all parts. May be empty.</summary>
    public IEnumerable<ServerApiException> Failures =>
        new[] { PasswordsFailure, AclsFailure, QuotasFailure }.OfType<ServerApiException>();

    /// <summary>Returns the first failure among the ACLs and the other parts that a caller needs, or null.</summary>
    public IRequestFailure? FindFailure(bool needsPasswords, bool needsQuotas) =>
        AclsFailure ?? (needsPasswords ? PasswordsFailure : null) ?? (needsQuotas ? QuotasFailure : null);

    /// <summary>
    /// Returns the failure that prevents the removal of a user. A server that does not support the quotas of users has
    /// none to remove, which must not keep their ACLs in effect.
    /// </summary>
    public ServerApiException? FailureOfRemoval(bool declaresQuotas) =>
        AclsFailure ?? (declaresQuotas && QuotasFailure?.Code != Unsupported ? QuotasFailure : null);

    public UserView ViewOf(string user) => Users.GetValueOrDefault(user, UserView.None);
}
