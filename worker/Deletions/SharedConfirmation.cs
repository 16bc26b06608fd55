namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// The last confirmation that one commit is the head of its source. The other changes of that commit use it, so that a
/// large commit causes a few fetches per second instead of one per resource. Thread-safe.
/// </summary>
/// <param name="lifetime">How long a confirmation is valid.</param>
internal sealed class SharedConfirmation(string sha, TimeSpan lifetime, TimeProvider time)
{
    private readonly Lock _lock = new();
    private long? _confirmedAt;
    private long? _requestedAt;

    public enum Turn
    {
        /// <summary>The caller may write now.</summary>
        Proceed,

        /// <summary>Another change has just requested a confirmation.</summary>
        Wait,

        /// <summary>The caller must request a confirmation, and call <see cref="Renew"/> when it arrives.</summary>
        Request,
    }

    public string Sha => sha;

    /// <summary>One change renews a confirmation early, so that the others need not stop.</summary>
    public Turn TakeTurn()
    {
        lock (_lock)
        {
            if (IsYoungerThan(lifetime / 2, _confirmedAt))
                return Turn.Proceed;
            if (IsYoungerThan(lifetime, _requestedAt))
                return IsYoungerThan(lifetime, _confirmedAt) ? Turn.Proceed : Turn.Wait;
            _requestedAt = time.GetTimestamp();
            return Turn.Request;
        }
    }

    public void Renew()
    {
        lock (_lock)
            (_confirmedAt, _requestedAt) = (time.GetTimestamp(), null);
    }

    private bool IsYoungerThan(TimeSpan age, long? timestamp) =>
        timestamp is { } start && time.GetElapsedTime(start) < age;
}
