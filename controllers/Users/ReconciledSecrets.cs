using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Records the inputs from which this worker last wrote or checked each user's Secret, so that the Secret is not read
/// again until they change. It is held only in memory. Thread-safe.
/// </summary>
internal sealed class ReconciledSecrets(TimeProvider time)
{
    private readonly ConcurrentDictionary<ObjectKey, Entry> _entries = new();

    public void Record(KubeObject user, ClientAccess access, CredentialInfo credential) =>
        _entries[user.Key] = new Entry(user.Uid, user.Generation, HashOf(access), credential.RenewAt);

    /// <summary>Returns whether the Secret was generated from the same inputs and needs no renewal.</summary>
    /// <param name="accessHash">The result of <see cref="HashOf"/>.</param>
    public bool IsCurrent(KubeObject user, string accessHash) =>
        _entries.TryGetValue(user.Key, out var entry)
        && (entry.Uid, entry.Generation, entry.AccessHash) == (user.Uid, user.Generation, accessHash)
        && time.GetUtcNow() < entry.RenewAt;

    /// <summary>Removes the entries of all other users.</summary>
    public void Retain(Func<ObjectKey, bool> isRetained)
    {
        foreach (var (key, _) in _entries)
        {
            if (!isRetained(key))
                _entries.TryRemove(key, out _);
        }
    }

    /// <summary>Returns a hash of the access, whose fingerprint contains several kilobytes of certificates.</summary>
    public static string HashOf(ClientAccess access) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(access.Fingerprint)));

    private sealed record Entry(string Uid, long Generation, string AccessHash, DateTimeOffset RenewAt);
}
