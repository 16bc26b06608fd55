namespace GitOpsKafka.Tests.Unit.Clients.Leases;

/// <summary>A client whose reads and writes a test can interrupt. Lists and watches keep working.</summary>
internal sealed class PartitionedKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    public Connection State { get; set; }

    public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        await ConnectAsync(cancellationToken);
        return await base.GetAsync(key, cancellationToken);
    }

    public override async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        await ConnectAsync(cancellationToken);
        var written = await base.ApplyAsync(desired, options, cancellationToken);
        return State == Connection.LosesWriteResponses ? throw Unreachable() : written;
    }

    private static KubernetesApiException Unreachable() => new(default, "Unreachable", "connection refused");

    private async Task ConnectAsync(CancellationToken cancellationToken)
    {
        if (State == Connection.Refused)
            throw Unreachable();
        if (State != Connection.Hangs)
            return;
        var never = new TaskCompletionSource();
        using var registration = cancellationToken.Register(() => never.TrySetCanceled(cancellationToken));
        await never.Task;
    }
}

public enum Connection
{
    Healthy,
    Refused,
    Hangs,
    LosesWriteResponses,
}
