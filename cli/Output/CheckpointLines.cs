using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>Describes what an audit checkpoint contributed to a verification. Pure.</summary>
internal static class CheckpointLines
{
    /// <summary>Returns the notes. An invalid checkpoint has none, because it is a finding.</summary>
    public static IEnumerable<string> Notes(CheckpointResult result)
    {
        if (result.Status == CheckpointResult.Unavailable)
            yield return $"note: no audit checkpoint was checked: {result.Reason}";
        if (result is not { SignedAt: { } signedAt, Since: { } since })
            yield break;
        var unsigned = Print.Count((int)result.UnsignedEvents.GetValueOrDefault(), "event");
        yield return $"audit checkpoint signed at {Durations.FormatTime(signedAt)}, continuous since "
            + $"{Durations.FormatTime(since)}; {unsigned} not signed yet";
        yield return $"signing key {result.KeyFingerprint} ({(result.IsKeyPinned == true ? "pinned" : "not pinned")})";
        if (result.ExpiredBefore is { } cutoff)
            yield return $"note: the retention allows events before {Durations.FormatTime(cutoff)} to be missing";
    }

    /// <summary>Returns a warning if no worker has refreshed the checkpoint, or else null.</summary>
    public static string? StaleWarning(CheckpointResult result, DateTimeOffset now) =>
        now - result.SignedAt is { } age && age > AuditCheckpoint.RefreshInterval * 3
            ? $"the audit checkpoint is {Durations.Format(age)} old; check the logs of the workers"
            : null;
}
