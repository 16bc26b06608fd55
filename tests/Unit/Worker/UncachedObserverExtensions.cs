namespace GitOpsKafka.Tests.Unit.Worker;

internal static class UncachedObserverExtensions
{
    /// <summary>Observes the Kubernetes object of one resource.</summary>
    public static async Task<ObservedState> ObserveResourceAsync(
        this UncachedObserver observer,
        ObjectKey key,
        CancellationToken cancellationToken
    )
    {
        var resource = ResourceKey.TryOf(key.Type.Kind, key.Namespace, key.Name)
            ?? throw new ArgumentException($"{key} is not a GitOpsKafka resource.", nameof(key));
        return UncachedObserver.ToObservedState(key, await observer.GetLiveAsync(resource, cancellationToken));
    }
}
