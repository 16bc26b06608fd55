using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.Live;

namespace GitOpsKafka.Queries.History.Verification;

/// <summary>The result of verifying the audit log up to some time. Immutable.</summary>
/// <param name="Report">The report, whose findings may be truncated. Those that show tampering come first.</param>
/// <param name="Checkpoint">Null if the topic does not belong to an installation.</param>
/// <param name="FullyReadAt">When the last read of the whole log started.</param>
internal sealed record VerificationResult(
    AuditLogReport Report,
    int OmittedFindings,
    CheckpointResult? Checkpoint,
    DateTimeOffset VerifiedAt,
    DateTimeOffset FullyReadAt
);

/// <summary>What the background verification knows and does. Immutable.</summary>
internal sealed record VerificationState
{
    /// <summary>Null until the first verification is complete.</summary>
    public VerificationResult? Result { get; init; }

    /// <summary>Whether something irregular has happened since, which only a read of the whole log can explain.</summary>
    public bool IsInDoubt { get; init; }

    /// <summary>The progress of a read of the whole log; null if none is running.</summary>
    public int? Percent { get; init; }

    /// <summary>Why the last attempt failed; null if it succeeded.</summary>
    public string? Problem { get; init; }
}

/// <summary>Passes the state of the background verification to the queries. Thread-safe for one writer.</summary>
public sealed class VerificationMonitor(LiveUpdates? live = null)
{
    private volatile VerificationState _state = new();

    internal VerificationState State
    {
        get => _state;
        set
        {
            if (value == _state)
                return;
            _state = value;
            live?.PublishToAll();
        }
    }
}
