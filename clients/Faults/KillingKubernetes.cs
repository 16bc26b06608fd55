namespace GitOpsKafka.Clients.Faults;

/// <summary>Routes writes to the API server through the kill switch. Thread-safe.</summary>
internal sealed class KillingKubernetes(IKubernetesApi inner, KillSwitch killSwitch) : DelegatingKubernetesApi(inner)
{
    private readonly IKubernetesApi _inner = inner;

    /// <summary>A dry run writes nothing, so it is no kill point.</summary>
    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        options.DryRun
            ? _inner.ApplyAsync(desired, options, cancellationToken)
            : base.ApplyAsync(desired, options, cancellationToken);

    public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        killSwitch.WriteAsync("event", $"{desired.Key}", () => base.CreateAsync(desired, cancellationToken));

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
        killSwitch.WriteAsync(operation, $"{key}", write);
}
