using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Operations;

/// <summary>Finds the requests in manifests whose type <see cref="OperationType.MustArrive"/>. Pure.</summary>
public static class ManifestRequests
{
    /// <summary>The kinds whose manifests can have such a request.</summary>
    public static IEnumerable<KindDefinition> Kinds =>
        ResourceKinds.All.Where(kind => kind.Operations.Any(type => type.MustArrive));

    /// <param name="observed">Provides the server and the known result of each request; null if they are not needed.</param>
    public static IEnumerable<OperationRequest> In(DesiredResource desired, ObservedState? observed = null) =>
        ResourceKinds
            .Get(desired.Key.Kind)
            .Operations.Where(type => type.MustArrive)
            .SelectMany(type => type.FindRequests(desired.Manifest, observed ?? ObservedState.Unknown));

    /// <summary>Returns the requests that a change will try to apply.</summary>
    public static IEnumerable<OperationRequest> PendingIn(Change change, ObservedState observed) =>
        change is { Blocked: null, Desired: { } desired }
            ? In(desired, observed).Where(request => request.IsPending(observed))
            : [];
}
