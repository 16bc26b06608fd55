using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Queries.Sources;

/// <summary>
/// The state of a source after it has handled a request to reconcile. The property names are a stable interface.
/// Immutable.
/// </summary>
/// <param name="Commit">The active commit; null if there is none.</param>
/// <param name="Head">The newest commit that was fetched; null if there is none.</param>
public sealed record ReconcileResult(
    ResourceKey Source,
    bool Ready,
    bool Suspended,
    string Reason,
    string Message,
    string? Commit,
    string? Head,
    int PendingChanges,
    int BlockedChanges
)
{
    /// <summary>The number of resources that the active commit declares and that are missing.</summary>
    public int MissingResources { get; init; }

    /// <summary>Whether the reconciler has stopped updating this result.</summary>
    public bool Final { get; init; }

    /// <summary>The first of the pending and blocked resources, with the blocked ones first.</summary>
    public IReadOnlyList<UnappliedResource> Unapplied { get; init; } = [];

    /// <summary>Returns each listed resource with its reason.</summary>
    public IEnumerable<string> DescribeUnapplied() => Unapplied.Select(entry => $"{entry.Resource} [{entry.Reason}]");

    /// <summary>Returns one line for each listed resource that is blocked or has failed.</summary>
    public IEnumerable<string> DescribeBlocked() =>
        Unapplied
            .Where(entry => entry.Message is not null)
            .Select(entry => $"{entry.Resource} [{entry.Reason}]: {entry.Message}".ReplaceLineEndings(" "));

    /// <summary>
    /// Returns the result of the request in the annotation, or null if it has not been handled. A later request of
    /// another user replaces the annotation, and its result also answers the earlier request.
    /// </summary>
    public static ReconcileResult? Of(KubeObject source)
    {
        var status = ResourceJson.TryRead<GitSource>(source.Json)?.Status;
        if (
            status?.LastHandledRequest is not { } handled
            || handled.RequestedAt != source.Annotation(MetadataKeys.ReconcileRequestedAt)
            || status.Conditions.FirstOrDefault(condition => condition.Type == "Ready") is not { } ready
        )
            return null;
        return new ReconcileResult(
            ResourceKinds.ResourceOf(source.Key),
            ready.Status == "True",
            Suspension.IsActive(source),
            ready.Reason,
            ready.Message,
            status.Commit,
            status.Head,
            handled.PendingChanges ?? 0,
            handled.BlockedChanges ?? 0
        )
        {
            MissingResources = status.MissingCount ?? 0,
            Final = handled.Final != false,
            Unapplied = handled.Unapplied ?? [],
        };
    }
}
