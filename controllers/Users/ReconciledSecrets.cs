using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Records the inputs from which this worker last wrote or checked each user's Secret, so that the Secret is not read
/// again until they change. It is held only in memory. Thread-safe.
/// </summary>
internal sealed class ReconciledSecrets(TimeProvider time)
{
    private const int MaxReplaced = 16;

    private readonly ConcurrentDictionary<ObjectKey, Entry> _entries = new();

    public void Record(KubeObject user, ClientAccess access, CredentialInfo credential)
    {
        var previous = Find(user);
        var replaced = previous?.Replaced ?? [];
        // The status lacks the request only when the change that performs the rotation records it.
        if (previous is not null && credential.Rotation is not null && credential.Rotation != user.Status.Rotation)
            replaced = [.. replaced.Append(previous.Credential).TakeLast(MaxReplaced)];
        _entries[user.Key] = new Entry(
            ResourceKinds.ParentOf(user),
            user.Uid,
            user.Generation,
            HashOf(access),
            credential,
            [.. replaced.Where(old => !HaveSamePassword(old, credential))]
        );
    }

    /// <summary>
    /// Returns the last rotation request if the Secret has a password again that this worker has replaced, as it does
    /// after a restore of etcd. Otherwise returns null.
    /// </summary>
    public string? FindRevertedRotation(KubeObject user, CredentialInfo current) =>
        !current.PasswordHash.IsEmpty
        && Find(user) is { } entry
        && entry.Credential.Rotation != user.Status.Rotation
        && entry.Replaced.Any(old => HaveSamePassword(old, current))
            ? entry.Credential.Rotation
            : null;

    /// <summary>Returns whether the Secret was generated from the same inputs and needs no renewal.</summary>
    /// <param name="accessHash">The result of <see cref="HashOf"/>.</param>
    public bool IsCurrent(KubeObject user, string accessHash) =>
        _entries.TryGetValue(user.Key, out var entry)
        && (entry.Uid, entry.Generation, entry.AccessHash) == (user.Uid, user.Generation, accessHash)
        && (entry.Replaced.Count == 0 || entry.Credential.Rotation == user.Status.Rotation)
        && time.GetUtcNow() < entry.Credential.RenewAt;

    /// <summary>Removes the entries of all other users of the cluster.</summary>
    public void Retain(ResourceKey cluster, HashSet<ObjectKey> users)
    {
        foreach (var (key, entry) in _entries)
        {
            if (entry.Cluster == cluster && !users.Contains(key))
                _entries.TryRemove(key, out _);
        }
    }

    /// <summary>Returns a hash of the access, whose fingerprint contains several kilobytes of certificates.</summary>
    public static string HashOf(ClientAccess access) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(access.Fingerprint)));

    private Entry? Find(KubeObject user) =>
        _entries.TryGetValue(user.Key, out var entry) && entry.Uid == user.Uid ? entry : null;

    private static bool HaveSamePassword(CredentialInfo first, CredentialInfo second) =>
        first.PasswordHash.Span.SequenceEqual(second.PasswordHash.Span);

    private sealed record Entry(
        ResourceKey? Cluster,
        string Uid,
        long Generation,
        string AccessHash,
        CredentialInfo Credential,
        IReadOnlyList<CredentialInfo> Replaced
    );
}
