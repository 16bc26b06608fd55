using System.Runtime.CompilerServices;
using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>
/// Intercepts the Kubernetes calls of one incarnation. The creation of a Kubernetes event is not a crash point: no
/// process reads these events, so a crash next to one equals a crash next to the neighboring write.
/// </summary>
internal sealed class InterceptedKubernetes(IKubernetesApi inner, CallInterceptor calls, CacheReplay? replay)
    : DelegatingKubernetesApi(inner)
{
    public override async Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        await calls.BeforeReadAsync(cancellationToken);
        return replay?.TryList(type, @namespace, labelSelector)
            ?? await base.ListAsync(type, @namespace, labelSelector, cancellationToken);
    }

    public override async IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var process = calls.Process;
        var changes = base.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);
        await foreach (var change in changes)
        {
            var version = long.Parse(change.ResourceVersion, CultureInfo.InvariantCulture);
            if (replay is not null)
                await process.WaitUntilAsync(replay.DeliveryTimeOf(version), cancellationToken);
            if (change.Object is not null && process.Pause is { } pause && pause.Hides(type.Kind, calls.Now))
            {
                await process.WaitUntilAsync(pause.Until, cancellationToken);
                throw ApiErrors.Expired(version - 1, version);
            }

            yield return change;
        }
    }

    public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        await calls.BeforeReadAsync(cancellationToken);
        return await base.GetAsync(key, cancellationToken);
    }

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
        calls.WriteAsync(WriteChannel.Kubernetes, operation, key.ToString(), write);
}
