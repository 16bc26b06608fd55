using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds;

/// <summary>
/// Records the approvals of a loss of schema IDs in the status of a registry, so that a revert to one of them accepts
/// no later loss. Pure.
/// </summary>
public static class IdLossAcceptances
{
    public const string Field = "acceptedIdLosses";

    /// <summary>The result that an approval names.</summary>
    public const string Result = "schema-id-loss";

    public const string Description =
        "The last 100 approvals of a loss of schema IDs, oldest first. None of them accepts another loss.";

    private const int MaxRecorded = 100;

    /// <summary>Returns the approval that is in effect, or null.</summary>
    public static string? FindCurrent(KubeObject registry) => Read(registry).LastOrDefault();

    /// <summary>Returns the next value of the status field; null if it is empty.</summary>
    public static IReadOnlyList<string>? Of(KubeObject registry, DateTimeOffset now)
    {
        var values = Read(registry);
        if (
            registry.Annotation(MetadataKeys.Approve) is { } value
            && Approval.Parse(value)?.Covers(Result, now) == true
            && !values.Contains(value)
        )
            values.Add(value);
        return values.Count == 0 ? null : [.. values.TakeLast(MaxRecorded)];
    }

    private static List<string> Read(KubeObject registry) =>
        [.. registry.At("status", Field).Items().Select(item => item.GetString()!)];
}
