namespace GitOpsKafka.Queries.History.Verification;

/// <summary>The overall result of the verification.</summary>
public enum VerificationStatus
{
    /// <summary>The first verification is not complete.</summary>
    Verifying,

    /// <summary>The log was intact, but something irregular has happened since.</summary>
    Rechecking,
    Intact,
    NotIntact,

    /// <summary>The log was intact, but the console has been unable to verify it since.</summary>
    Unknown,
}

/// <summary>The part of the verification that every viewer may see. Immutable.</summary>
/// <param name="VerifiedAt">The time up to which the result holds; null if there is none.</param>
/// <param name="Percent">The progress of a read of the whole log; null if none is running.</param>
/// <param name="IsSigned">Whether the result includes the comparison with a valid signed checkpoint.</param>
public sealed record VerificationSummary(
    VerificationStatus Status,
    DateTimeOffset? VerifiedAt,
    int? Percent,
    bool IsSigned
)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(15);

    public StatusLevel Level =>
        Status switch
        {
            VerificationStatus.Intact => IsSigned ? StatusLevel.Success : StatusLevel.Warning,
            VerificationStatus.NotIntact => StatusLevel.Error,
            VerificationStatus.Rechecking or VerificationStatus.Unknown => StatusLevel.Warning,
            _ => StatusLevel.Neutral,
        };

    internal static VerificationSummary Of(VerificationState state, AuditIndexStatus index, DateTimeOffset now)
    {
        var isCurrent =
            index.State == AuditIndexState.Live && state.Problem is null && now - state.Result?.VerifiedAt <= MaxAge;
        var status = state switch
        {
            { Result: null } => VerificationStatus.Verifying,
            { Result.Report.IsIntact: false } => VerificationStatus.NotIntact,
            { IsInDoubt: true } => VerificationStatus.Rechecking,
            _ when index.RestartedAt > state.Result.VerifiedAt => VerificationStatus.Rechecking,
            _ when !isCurrent => VerificationStatus.Unknown,
            _ => VerificationStatus.Intact,
        };
        var isSigned = state.Result?.Checkpoint is { Heads.Count: > 0 };
        return new VerificationSummary(status, state.Result?.VerifiedAt, state.Percent, isSigned);
    }
}
