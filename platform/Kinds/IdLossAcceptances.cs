using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;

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
    /// <param name="granted">The approval that the worker has received for the registry; null for none.</param>
    public static IReadOnlyList<string>? Of(KubeObject registry, GrantedApproval? granted)
    {
        var values = Read(registry);
        if (granted is not null && IsNew(granted, registry))
            values.Add(granted.Value);
        return values.Count == 0 ? null : [.. values.TakeLast(MaxRecorded)];
    }

    internal static bool IsNew(GrantedApproval granted, KubeObject registry) =>
        granted.Covers(Result) && !Read(registry).Contains(granted.Value);

    private static List<string> Read(KubeObject registry) =>
        [.. registry.At("status", Field).Items().Select(item => item.GetString()!)];
}
