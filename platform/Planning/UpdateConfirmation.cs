using System.Globalization;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// The exchange before an update that cannot be undone. The worker reports a unique step in the status of the resource.
/// The reconciler then fetches the branch, and lists the token of that step in the status of the source if the head
/// still has the manifest. The result thus follows every wait of the change, and no clocks are compared. If
/// the worker finds no status of the source, its step asks for an event instead. Pure.
/// </summary>
public static class UpdateConfirmation
{
    private const string StepPrefix = "waiting for the reconciler to confirm that Git still has this update, since ";

    private const string EventSuffix = " (the source has no status)";

    private const string EventPrefix = "event-";

    public static string StepAt(DateTimeOffset time, bool needsEvent) =>
        StepPrefix + time.ToString("O", CultureInfo.InvariantCulture) + (needsEvent ? EventSuffix : "");

    /// <summary>Returns whether the reconciler must answer a token with an event.</summary>
    public static bool NeedsEvent(string token) => token.StartsWith(EventPrefix, StringComparison.Ordinal);

    /// <returns>The token that a worker waits for; null if there is none, or if the change must not proceed.</returns>
    public static string? TokenOf(Change change) =>
        change is { Blocked: null, Desired: { IsUnmanaged: false } desired } && FindStep(change.Step) is { } step
            ? TokenOf(desired, step)
            : null;

    /// <summary>
    /// Reads the step from a live cluster. A plan omits it until the manifest is applied, and has no change at all
    /// while only a dynamic setting differs that the reconciler has not observed.
    /// </summary>
    /// <inheritdoc cref="TokenOf(Change)" path="/returns"/>
    public static string? TokenOf(KubeObject live, Revision revision, Plan plan) =>
        FindStep(ReconcileProgress.CurrentStep(live)) is { } step
        && FindDesired(ResourceKinds.ResourceOf(live.Key), revision, plan) is { } desired
        && !plan.Changes.Any(other =>
            other.Key == desired.Key
            && other is ({ Blocked: not null, IsInProgress: false } or { NeededApproval: not null })
        )
            ? TokenOf(desired, step)
            : null;

    /// <summary>Reads the step from the live resource of a deletion, which a plan omits too.</summary>
    /// <inheritdoc cref="TokenOf(Change)" path="/returns"/>
    public static string? TokenOfDeletion(Change deletion, KubeObject? live) =>
        deletion.Blocked is null
        && live is not null
        && FindStep(ReconcileProgress.CurrentStep(live)) is { } step
        && !KeptObjects.IsKept(deletion)
            ? TokenOfDeletion(deletion.Key, step)
            : null;

    /// <summary>Returns whether a source has a status. The configured repository needs its ConfigMap.</summary>
    public static bool IsSupportedBy(ResourceKey source, ObservedState observed) =>
        UnknownHeads.StatusOf(source, observed) is not null;

    /// <summary>
    /// Returns whether the source of a commit reports it as its active and newest one, and has kept its spec since a
    /// request. Another path would select other manifests from the same commit.
    /// </summary>
    public static bool IsHead(Commit commit, DateTimeOffset? requestedAt, ObservedState observed) =>
        UnknownHeads.StatusOf(commit.Source, observed) is { } status
        && status.Text("head") == commit.Sha
        && status.Text("commit") == commit.Sha
        && (
            observed.Find(ResourceKinds.ObjectOf(commit.Source)) is not { } source || HasSpecSince(source, requestedAt)
        );

    public static bool IsReportedBy(ResourceKey source, string token, ObservedState observed) =>
        UnknownHeads.StatusOf(source, observed)?.Text("confirmedUpdates") is { } tokens
        && tokens.Contains(token, StringComparison.Ordinal);

    public static string TokenOf(DesiredResource desired, string step) => TokenOf(desired.Key, desired.Hash, step);

    public static string TokenOfDeletion(ResourceKey key, string step) => TokenOf(key, ConfirmedDeletions.Mark, step);

    /// <summary>The API server rounds the time of an edit down to the second.</summary>
    private static bool HasSpecSince(KubeObject source, DateTimeOffset? time) =>
        source.Generation == 1
        || ManagedFields
            .WithTimes(source)
            .Where(entry => entry.At("fieldsV1", "f:spec") is not null)
            .All(entry => entry.At("time")?.GetDateTimeOffset().AddSeconds(1) <= time);

    /// <summary>The status of a cluster with an unready pod appends the cause to the step.</summary>
    private static string? FindStep(string? message) =>
        message?.StartsWith(StepPrefix, StringComparison.Ordinal) == true ? message.Split(';')[0] : null;

    private static DesiredResource? FindDesired(ResourceKey key, Revision revision, Plan plan) =>
        revision.Resources.GetValueOrDefault(key) ?? plan.Defaults.FirstOrDefault(defaults => defaults.Key == key);

    private static string TokenOf(ResourceKey key, string hash, string step) =>
        (step.EndsWith(EventSuffix, StringComparison.Ordinal) ? EventPrefix : "")
        + Planner.Hash([$"{key}", hash, step])[..16];
}
