using GitOpsKafka.Platform.Backups;
using GitOpsKafka.Platform.Kinds.Backups;

namespace GitOpsKafka.Controllers.Backups;

/// <summary>
/// What a worker remembers between two polls of one resource. Losing it at most repeats an event. Not thread-safe.
/// </summary>
internal sealed class MonitorState(string uid)
{
    public string Uid => uid;

    /// <summary>The latest status whose events were published. The cache and the API server may be behind it.</summary>
    public BackupPodsStatus? Published { get; set; }

    /// <summary>The timestamp of the last status write; null before the first.</summary>
    public long? WrittenAt { get; set; }

    /// <summary>The last report of the pod, and the timestamp at which it arrived; null before the first.</summary>
    public (JobReport Report, long At)? LastReport { get; set; }

    /// <summary>The poll that is in progress or has just ended.</summary>
    public Task Poll { get; set; } = Task.CompletedTask;
}
