namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Counts the requests by verb and kind, and gives each one a latency. Not thread-safe.</summary>
internal sealed class CountingKubernetes(IKubernetesApi inner, TimeProvider time) : DelegatingKubernetesApi(inner)
{
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(5);

    /// <summary>The number of requests by description, such as <c>apply KafkaTopic</c>.</summary>
    public SortedDictionary<string, int> Requests { get; } = new(StringComparer.Ordinal);

    public override async Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        await CountAsync("list", type);
        return await base.ListAsync(type, @namespace, labelSelector, cancellationToken);
    }

    public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        await CountAsync("get", key.Type);
        return await base.GetAsync(key, cancellationToken);
    }

    public override async Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        await CountAsync("create", desired.Key.Type);
        await base.CreateAsync(desired, cancellationToken);
    }

    protected override async Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write)
    {
        await CountAsync(operation, key.Type);
        return await write();
    }

    private Task CountAsync(string verb, ResourceType type)
    {
        var description = $"{verb} {type.Kind}";
        Requests[description] = Requests.GetValueOrDefault(description) + 1;
        return Task.Delay(Latency, time);
    }
}
