using System.Runtime.InteropServices;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>Blocks the changes that the plan policy does not allow. They stay in the plan with their reason.</summary>
internal static class PolicyGate
{
    public const string Paused = nameof(Paused);

    public const string DriftReportOnly = nameof(DriftReportOnly);

    /// <summary>
    /// The maximum size of a manifest in bytes of JSON. An event has at most 1,000,000 bytes, and the
    /// <see cref="EventDeltas"/> and the other fields need some of them.
    /// </summary>
    private const int MaxManifestBytes = ManifestLimits.MaxResourceBytes;

    /// <summary>The maximum number of fields that a reason lists.</summary>
    private const int MaxListedFields = 10;

    public static Change Apply(Change change, PlanPolicy policy) =>
        change.Blocked is null
            ? change.BlockedBy(CheckSystemResource(change, policy) ?? Check(change, policy))
            : change;

    private static BlockReason? CheckSystemResource(Change change, PlanPolicy policy) =>
        change.Desired is { } desired ? policy.SystemResources?.Check(desired) : null;

    private static BlockReason? Check(Change change, PlanPolicy policy) =>
        policy switch
        {
            { IsPaused: true } => new BlockReason(Paused, "reconciliation is paused; resume it to apply this change"),
            { RestoreDrift: false } when MayOverwriteDrift(change) => new BlockReason(
                DriftReportOnly,
                $"{DescribeFields(change)} changed in the cluster, and drift is only reported; "
                    + "commit the change or revert it in the cluster"
            ),
            _ => CheckManifestSize(change.Manifest) is { } message
                ? new BlockReason("ManifestTooLarge", message)
                : null,
        };

    /// <summary>A difference that remains from the mode Observe can be a manual change too.</summary>
    private static bool MayOverwriteDrift(Change change) =>
        change.Operation == ChangeOperation.Restore
        || change is { Cause: Cause.FromCommit { FollowsParent: true }, Effects.IsEmpty: false };

    /// <summary>Returns why the manifest does not fit into an event, or null if it fits.</summary>
    public static string? CheckManifestSize(JsonElement manifest)
    {
        var length = JsonMarshal.GetRawUtf8Value(manifest).Length;
        return length <= MaxManifestBytes
            ? null
            : $"the manifest has {length} bytes, but an event can contain at most {MaxManifestBytes}; "
                + "move scripts and files into images or ConfigMaps, or split a schema with references";
    }

    private static string DescribeFields(Change change) =>
        Print.List(change.Deltas.Select(delta => delta.Path), MaxListedFields);
}
