namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// The exchange before an update that cannot be undone. The worker reports a <see cref="ConfirmationRequest"/> in the
/// status of the resource. The reconciler then fetches the branch, and lists the token of that request in the status of
/// the source if the head still has the manifest. The result thus follows every wait of the change, and no clocks are
/// compared. Pure.
/// </summary>
public static class UpdateConfirmation
{
    private const string EventPrefix = "event-";

    /// <summary>Returns the work that the status reports while a worker waits for a confirmation.</summary>
    public static Work WorkFor(ConfirmationRequest request) =>
        new($"waiting for the reconciler to confirm that Git still has this update, since {request.RequestedAt:O}")
        {
            Confirmation = request,
        };

    /// <summary>Returns the request that the status of a resource has, or null if it has none.</summary>
    public static ConfirmationRequest? RequestOf(KubeObject live) =>
        live.FindTrueCondition("Reconciling")?.Details?.Confirmation;

    /// <summary>Returns whether the reconciler must answer a token with an event.</summary>
    public static bool NeedsEvent(string token) => token.StartsWith(EventPrefix, StringComparison.Ordinal);

    /// <summary>Returns the confirmations that workers wait for, except for changes that must not proceed.</summary>
    public static IEnumerable<PlatformEvent.ChangeConfirmed> FindAwaited(
        Revision revision,
        Plan plan,
        ObservedState observed
    )
    {
        foreach (var change in plan.Changes.Where(change => change.Blocked is null))
        {
            if (change is { Desired: { IsUnmanaged: false } desired, Confirmation: { } request })
                yield return new(change.Key, TokenOf(desired, request));

            // A plan omits the request of a deletion.
            if (
                change.Operation == ChangeOperation.Delete
                && observed.Find(ResourceKinds.ObjectOf(change.Key)) is { } live
                && RequestOf(live) is { } deletion
                && !KeptObjects.IsKept(change)
            )
                yield return new(change.Key, TokenOfDeletion(change.Key, deletion));
        }

        // A plan omits the request of a cluster until its manifest is applied, and has no change at all while only a
        // dynamic setting differs that the reconciler has not observed.
        var servers = ResourceKinds.All.Where(kind => !Dependencies.IsAppliedInParent(kind.Name));
        foreach (var live in servers.SelectMany(kind => observed.OfType(kind.Type).Values))
        {
            if (
                RequestOf(live) is { } request
                && FindDesired(ResourceKinds.ResourceOf(live.Key), revision, plan) is { } desired
                && !plan.Changes.Any(other =>
                    other.Key == desired.Key
                    && other is ({ Blocked: not null, IsInProgress: false } or { NeededApproval: not null })
                )
            )
                yield return new(desired.Key, TokenOf(desired, request));
        }
    }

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
        && (observed.Find(commit.Source) is not { } source || HasSpecSince(source, requestedAt));

    public static bool IsReportedBy(ResourceKey source, string token, ObservedState observed) =>
        UnknownHeads.StatusOf(source, observed)?.Text("confirmedUpdates") is { } tokens
        && tokens.Contains(token, StringComparison.Ordinal);

    public static string TokenOf(DesiredResource desired, ConfirmationRequest request) =>
        TokenOf(desired.Key, desired.Hash, request);

    public static string TokenOfDeletion(ResourceKey key, ConfirmationRequest request) =>
        TokenOf(key, ConfirmedDeletions.Mark, request);

    /// <summary>The API server rounds the time of an edit down to the second.</summary>
    private static bool HasSpecSince(KubeObject source, DateTimeOffset? time) =>
        source.Generation == 1
        || ManagedFields
            .WithTimes(source)
            .Where(entry => entry.At("fieldsV1", "f:spec") is not null)
            .All(entry => entry.At("time")?.GetDateTimeOffset().AddSeconds(1) <= time);

    private static DesiredResource? FindDesired(ResourceKey key, Revision revision, Plan plan) =>
        revision.Resources.GetValueOrDefault(key) ?? plan.Defaults.FirstOrDefault(defaults => defaults.Key == key);

    private static string TokenOf(ResourceKey key, string hash, ConfirmationRequest request) =>
        (request.NeedsEvent ? EventPrefix : "")
        + Planner.Hash([$"{key}", hash, $"{request.RequestedAt.UtcTicks}"])[..16];
}
