using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Records the inputs from which this worker last wrote or checked each user's Secret, so that the Secret is not
/// reconciled again until they change. It is held only in memory. Thread-safe.
/// </summary>
internal sealed class ReconciledSecrets(TimeProvider time)
{
    private readonly ConcurrentDictionary<ObjectKey, Entry> _entries = new();

    public void Record(KubeObject user, ClientAccess access, CredentialInfo credential) =>
        _entries[user.Key] = new Entry(
            ResourceKinds.ParentOf(user),
            user.Uid,
            user.Generation,
            access.Fingerprint,
            credential.Names?.ActiveUserName,
            credential.RenewAt,
            time.GetUtcNow()
        );

    /// <summary>Returns whether the Secret was generated from the same inputs and needs no renewal.</summary>
    public bool IsCurrent(KubeObject user, ClientAccess access) =>
        _entries.TryGetValue(user.Key, out var entry)
        && (entry.Uid, entry.Generation, entry.AccessHash) == (user.Uid, user.Generation, access.Fingerprint)
        // A restore of etcd can revert a rotation without changing the generation.
        && entry.ActiveUserName == CredentialsStatus.Read(user)?.ActiveUserName
        && time.GetUtcNow() < entry.RenewAt;

    /// <summary>Returns the users whose Secrets were checked least recently, and counts them as checked.</summary>
    public List<KubeObject> TakeOldest(IEnumerable<KubeObject> users, int count)
    {
        var oldest = users.OrderBy(user => _entries.GetValueOrDefault(user.Key)?.CheckedAt).Take(count).ToList();
        foreach (var user in oldest)
        {
            if (_entries.TryGetValue(user.Key, out var entry))
                _entries.TryUpdate(user.Key, entry with { CheckedAt = time.GetUtcNow() }, entry);
        }

        return oldest;
    }

    /// <summary>Removes the entries of all other users of the cluster.</summary>
    public void Retain(ResourceKey cluster, HashSet<ObjectKey> users)
    {
        foreach (var (key, entry) in _entries)
        {
            if (entry.Cluster == cluster && !users.Contains(key))
                _entries.TryRemove(key, out _);
        }
    }

    private sealed record Entry(
        ResourceKey? Cluster,
        string Uid,
        long Generation,
        string AccessHash,
        string? ActiveUserName,
        DateTimeOffset RenewAt,
        DateTimeOffset CheckedAt
    );
}
