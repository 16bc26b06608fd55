using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>The period during which an ACL belongs to the fence of one restore. Immutable.</summary>
/// <param name="Until">Null while the restore owns the ACL.</param>
internal sealed record FenceEntry(LiveAcl Acl, string ClusterId, DateTimeOffset From, DateTimeOffset? Until = null)
{
    /// <summary>A checkpoint reads the ACLs shortly after its time, and possibly with another clock.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    /// <summary>Returns whether a checkpoint may have captured this entry's ACL as part of the fence.</summary>
    public bool WasInPlace(string? clusterId, DateTimeOffset time) =>
        ClusterId == clusterId && time >= From - Tolerance && (Until is null || time <= Until + Tolerance);
}
