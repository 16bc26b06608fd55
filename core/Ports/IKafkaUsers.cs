namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Manages the SCRAM credentials and ACLs of one Kafka cluster. <see cref="IKafkaQuotas"/> manages its quotas. Failures
/// throw <see cref="ServerApiException"/>. Implementations are thread-safe.
/// </summary>
public interface IKafkaUsers
{
    /// <summary>
    /// Describes the named user, or all users if <paramref name="name"/> is null. It takes three requests regardless of
    /// the number of users. A user that is missing from the result has no password, ACLs or quotas. If that is
    /// uncertain, the call fails. A broker may report a change with a short delay. The list of all users omits a
    /// password that one of the brokers has lost.
    /// </summary>
    Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
        string? name,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Sets the SCRAM-SHA-512 password of a user. If it replaces one, a SCRAM-SHA-256 password is removed too. Connected
    /// clients stay connected until their session expires.
    /// </summary>
    Task SetPasswordAsync(string user, Password password, int iterations, CancellationToken cancellationToken);

    /// <summary>Removes the passwords of a user under every SCRAM mechanism.</summary>
    /// <returns>False if nothing was written. True does not prove that the user had a password.</returns>
    Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken);

    /// <summary>Creates ACLs for a user. An ACL that already exists is not an error.</summary>
    Task AddAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken);

    /// <summary>Deletes ACLs of a user. An ACL that does not exist is not an error.</summary>
    Task RemoveAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken);
}
