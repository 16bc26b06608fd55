using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>Determines whether the server of a resource is in the mode Observe, for every kind. Immutable.</summary>
public sealed class ObserveMode(Revision revision, ObservedState observed)
{
    /// <summary>The reason of the block that reports a difference on such a server.</summary>
    public const string BlockCode = PolicyGate.DriftReportOnly;

    private readonly LiveRelatedResources _live = new(observed);

    /// <summary>Returns whether the live server of the resource is in the mode Observe.</summary>
    public bool IsActiveFor(DesiredResource desired) =>
        ServerOf(desired) is { } server && IsReadOnly(_live.Find(server));

    /// <summary>
    /// Returns whether the server of the resource is in the mode Observe once the revision is applied.
    /// </summary>
    public bool IsDesiredFor(DesiredResource desired) =>
        ServerOf(desired) is { } server && IsReadOnly(FindDesired(server));

    /// <summary>Returns whether a plan of this state has compared the resource with its server.</summary>
    public bool IsCompared(KubeObject live) => ResourceKinds.Get(live.Key.Type.Kind).IsServerObserved(live, observed);

    /// <summary>
    /// Returns whether the status is still from the mode Observe, although the revision manages the server. Such a
    /// status does not show whether the server accepts the manifest.
    /// </summary>
    public bool HasOutdatedStatus(KubeObject live) =>
        FindObservedServer(live) is { } server
        && revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key))
        && FindDesired(server) is { } desired
        && !IsReadOnly(desired);

    /// <summary>Returns the server of a resource whose status is from the mode Observe, and otherwise null.</summary>
    public static ResourceKey? FindObservedServer(KubeObject live)
    {
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        if (kind.Category != KindCategory.ServerObject || kind.ParentOf(live) is not { } server)
            return null;
        var reasons = ResourceKinds.Get(server.Kind).ReadOnlyReasons;
        if (reasons.IsEmpty)
            return null;
        var condition = live.FindTrueCondition("Stalled") ?? live.FindTrueCondition("Ready");
        return condition?.Reason is { } reason && reasons.Contains(reason) ? server : null;
    }

    private Resource? FindDesired(ResourceKey server) =>
        revision.Resources.GetValueOrDefault(server)?.Value ?? _live.Find(server);

    private static ResourceKey? ServerOf(DesiredResource desired) =>
        ResourceKinds.Get(desired.Key.Kind).ParentOf(desired.Value) is { } parent
        && !ResourceKinds.Get(parent.Kind).ReadOnlyReasons.IsEmpty
        && Dependencies.IsAppliedInParent(desired.Key.Kind)
            ? parent
        : ResourceKinds.Get(desired.Key.Kind).DeclaresServerState(desired.Value) ? desired.Key
        : null;

    private static bool IsReadOnly(Resource? server) => ServerPolicy.Of(server).IsReadOnly;
}
