using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Status;

namespace GitOpsKafka.Worker.Backups;

/// <summary>
/// What a worker remembers between two polls of one resource. Losing it at most repeats an event. Not thread-safe.
/// </summary>
internal sealed class MonitorState
{
    /// <summary>The stored status from which <see cref="Published"/> follows; null before the first poll.</summary>
    private string? _basis;

    /// <summary>The status that this worker has written since, which the cache may not have yet.</summary>
    private string? _written;

    /// <summary>The latest status whose events were published. The cache and the API server may be behind it.</summary>
    public BackupPodsStatus? Published { get; set; }

    /// <summary>The timestamp of the last status write; null before the first.</summary>
    public long? WrittenAt { get; private set; }

    /// <summary>The last report of the pod, and the timestamp at which it arrived; null before the first.</summary>
    public (JobReport Report, long At)? LastReport { get; set; }

    public BackupObjectsCache Objects { get; } = new();

    /// <summary>
    /// Returns whether <see cref="Published"/> follows from a stored status. If it does not, either another worker has
    /// written that status, or the cache is outdated.
    /// </summary>
    public bool Follows(BackupPodsStatus? stored) =>
        ContentOf(stored) is var text && (text == _basis || text == _written);

    /// <summary>Forgets the earlier polls. The caller has verified that the stored status is the latest.</summary>
    public void ContinueFrom(BackupPodsStatus? stored) =>
        (Published, LastReport, _basis, _written) = (stored, null, ContentOf(stored), null);

    /// <summary>Records that this worker has replaced the stored status with <see cref="Published"/>.</summary>
    public void RecordWrite(BackupPodsStatus? replaced, long timestamp) =>
        (_basis, _written, WrittenAt) = (ContentOf(replaced), ContentOf(Published), timestamp);

    /// <summary>Leaves out the conditions and the removal, because they have other writers.</summary>
    private static string ContentOf(BackupPodsStatus? status) =>
        status is null
            ? ""
            : JsonSerializer.Serialize<object>(status with { Conditions = [], Removal = null }, ResourceJson.Options);
}
