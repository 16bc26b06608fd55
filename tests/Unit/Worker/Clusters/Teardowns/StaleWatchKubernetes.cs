using System.Runtime.CompilerServices;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Teardowns;

/// <summary>
/// A Kubernetes API whose watches of one resource type deliver no events. A list of one cluster's objects still returns
/// the current state.
/// </summary>
internal sealed class StaleWatchKubernetes(IKubernetesApi inner, ResourceType staleType)
    : DelegatingKubernetesApi(inner)
{
    /// <summary>
    /// Whether the initial list of the watch returns the existing objects. If false, that list is empty.
    /// </summary>
    public bool HasInitialList { get; init; }

    public override async Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        var list = await base.ListAsync(type, @namespace, labelSelector, cancellationToken);
        return type == staleType && @namespace is null && !HasInitialList ? list with { Items = [] } : list;
    }

    public override IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) =>
        type == staleType
            ? WatchNothingAsync(cancellationToken)
            : base.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);

    private static async IAsyncEnumerable<WatchEvent> WatchNothingAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await Task.Delay(Timeout.Infinite, cancellationToken);
        yield break;
    }
}
