using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Assigns sequence numbers to the revisions of one branch, so that a later revision never has a lower number. The
/// number is the count of commits along the first parents, or the last number plus one if a force push shortened the
/// branch. Thread-safe.
/// </summary>
public sealed class RevisionSequence
{
    private readonly Lock _gate = new();
    private long _floor;
    private string? _floorSha;
    private string? _lastSha;
    private string? _lastTag;
    private ActiveCommit? _reported;
    private long _lastNumber;
    private long _minimum;

    /// <summary>The last commit that was used before this process started; null if unknown.</summary>
    public string? LastUsedSha
    {
        get
        {
            lock (_gate)
                return _floorSha;
        }
    }

    /// <summary>
    /// The commit that the status of the source reported as active when this process started; null if unknown. It is
    /// set before the first read.
    /// </summary>
    public string? LastReportedSha { get; set; }

    /// <summary>The last active branch according to the status when this process started; null if unknown.</summary>
    internal string? LastReportedBranch { get; private set; }

    /// <summary>
    /// Returns whether a revision has the applied manifest of each live resource of the source. It is set before the
    /// first read; null if the live resources are unknown.
    /// </summary>
    internal Func<Revision, bool>? KeepsLiveResources { get; set; }

    /// <summary>The last active commit according to the status and the live resources; null if unknown.</summary>
    internal ActiveCommit? ActiveAtStart
    {
        get
        {
            // The status can be older than the live resources. Only a status with a number shows which is newer.
            var sha = LastUsedSha;
            if (_reported is null && LastReportedSha is { } reportedSha)
                return new ActiveCommit(reportedSha) { LiveSha = sha };
            return sha is null || sha == _reported?.Sha ? _reported : new ActiveCommit(sha);
        }
    }

    /// <summary>Continues from the stored status of the source. Call it before the first read.</summary>
    public void Restore(GitSourceStatus? status)
    {
        LastReportedSha = status?.Commit;
        LastReportedBranch = status?.Branch;
        if (status is not { Commit: { } sha, Sequence: { } number })
            return;
        _reported = new ActiveCommit(sha, status.Tag, status.CommittedAt);
        RaiseTo(number, sha);
    }

    /// <summary>
    /// Keeps the numbers at or above the last number that was used before this process started, which the live
    /// resources record in an annotation (<see cref="MetadataKeys.Sequence"/>). A floor
    /// below the current one is ignored.
    /// </summary>
    /// <param name="sha">
    /// The commit that used the number; any other commit gets a higher number. Null if unknown.
    /// </param>
    public void RaiseTo(long floor, string? sha = null)
    {
        lock (_gate)
        {
            if (floor > _floor)
                (_floor, _floorSha) = (floor, sha);
        }
    }

    /// <summary>
    /// Numbers new commits by the clock, in Unix milliseconds, because a shallow copy cannot count the history. The
    /// floor alone is not enough: a change that waits on the event topic can have a higher number than any live
    /// resource, and would supersede later commits. The clock is above every commit count and survives a restart.
    /// </summary>
    public void AdvanceTo(DateTimeOffset now)
    {
        lock (_gate)
            _minimum = Math.Max(_minimum, now.ToUnixTimeMilliseconds());
    }

    /// <summary>
    /// Returns the sequence number of a commit. Consecutive calls for the same commit return the same number.
    /// </summary>
    /// <param name="commitCount">The number of commits along the first parents, including this one.</param>
    /// <param name="tag">Identifies the tag, if any. Another tag of the same commit is another revision.</param>
    public long Next(string sha, long commitCount, string? tag = null)
    {
        lock (_gate)
        {
            if (sha != _lastSha || tag != _lastTag)
                _lastNumber = Math.Max(Math.Max(commitCount, MinimumFor(sha)), _lastNumber + 1);
            _lastSha = sha;
            _lastTag = tag;
            return _lastNumber;
        }
    }

    private long MinimumFor(string sha)
    {
        if (sha == _floorSha)
            return _floor;
        return Math.Max(_minimum, _floorSha is null ? _floor : _floor + 1);
    }
}
