namespace GitOpsKafka.Queries.Resources;

/// <summary>Lists and watches the live resources that match a filter. Thread-safe.</summary>
/// <param name="namespace">Null for all namespaces.</param>
/// <param name="selector">A label selector that the API server applies; null for all resources.</param>
/// <param name="includes">A further filter, which is applied to the responses.</param>
public sealed class ResourceQuery(
    IKubernetesApi api,
    TimeProvider time,
    string? @namespace,
    string? selector,
    Func<KubeObject, bool> includes
)
{
    // Avoids a busy loop if the API server closes every watch immediately.
    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(1);

    /// <summary>Returns the matching resources of a kind, sorted by key.</summary>
    public async Task<ObjectList> ListAsync(ResourceKind kind, CancellationToken cancellationToken)
    {
        var list = await api.ListAsync(kind.Type, @namespace, selector, cancellationToken);
        return list with { Items = [.. list.Items.Where(includes).OrderBy(live => live.Key)] };
    }

    /// <summary>
    /// Reports each change after a list, and reconnects when the API server closes the watch. It returns when the
    /// resource version expires. The caller must then list the resources again.
    /// </summary>
    public async Task WatchAsync(
        ResourceKind kind,
        string resourceVersion,
        Func<WatchEventType, KubeObject, ValueTask> onChange,
        CancellationToken cancellationToken
    )
    {
        try
        {
            while (true)
            {
                var changes = api.WatchAsync(kind.Type, @namespace, selector, resourceVersion, cancellationToken);
                await foreach (var change in changes)
                {
                    resourceVersion = change.ResourceVersion;
                    if (change.Object is { } live && includes(live))
                        await onChange(change.Type, live);
                }

                await Task.Delay(ReconnectDelay, time, cancellationToken);
            }
        }
        catch (KubernetesApiException failure) when (failure.IsExpired)
        {
            // An expired resource version is the regular end of this method.
        }
    }
}
