namespace GitOpsKafka.Worker.Writes;

/// <summary>Passes the writes of a loop to Kubernetes through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
/// <param name="recorder">It is resolved late, because the publisher of the events reads Kubernetes.</param>
internal sealed class RecordedKubernetes(IKubernetesApi inner, Lazy<WriteRecorder> recorder)
    : DelegatingKubernetesApi(inner)
{
    /// <summary>In these objects, a loop only reports or remembers what it has observed or done.</summary>
    private static readonly ResourceType[] Reports =
    [
        ResourceType.ConfigMaps,
        ResourceType.Events,
        ResourceType.KafkaOperations,
        ResourceType.Leases,
    ];

    public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        WriteAsync("create", desired.Key, async () =>
        {
            await base.CreateAsync(desired, cancellationToken);
            return true;
        });

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write)
    {
        if (LoopActivity.Current is not { } loop || operation == "status" || Reports.Contains(key.Type))
            return write();

        var verb = operation switch
        {
            "create" => "create",
            "delete" or "delete-alone" => "delete",
            _ => "write",
        };
        var request = new ServerWrite(loop.Resource, $"{verb}-object", $"{verb} {key} to {loop.Name} {loop.Resource}")
        {
            IsUrgent = true,
            CannotWait = key.Type == ResourceType.PodDisruptionBudgets,
        };
        return recorder.Value.RecordAsync(request, write, CancellationToken.None);
    }
}
