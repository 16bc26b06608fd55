using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// Keeps the last approval of a loss of schema IDs in the status of a registry. The IDs that were recorded under another
/// value no longer count. Pure.
/// </summary>
public static class IdLossAcceptances
{
    public const string Field = "acceptedIdLosses";

    /// <summary>The result that an approval names.</summary>
    public const string Result = "schema-id-loss";

    public const string Description =
        "The last approval of a loss of schema IDs. The IDs that were recorded before it no longer count.";

    /// <summary>Returns the approval that is in effect, or null.</summary>
    public static string? FindCurrent(KubeObject registry) =>
        registry.At("status", Field).Items().Select(item => item.GetString()).LastOrDefault();

    /// <summary>Returns the next value of the status field; null if it is empty.</summary>
    /// <param name="granted">The approval that the worker has received for the registry; null for none.</param>
    public static IReadOnlyList<string>? Of(KubeObject registry, GrantedApproval? granted)
    {
        var current = granted is not null && IsNew(granted, registry) ? granted.Value : FindCurrent(registry);
        return current is null ? null : [current];
    }

    internal static bool IsNew(GrantedApproval granted, KubeObject registry) =>
        granted.Covers(Result) && granted.Value != FindCurrent(registry);
}
