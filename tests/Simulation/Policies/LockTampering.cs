namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>A part of the budget lock that a simulation disables, to show that its checks need that part.</summary>
public enum LockDefect
{
    None,

    /// <summary>Each worker has its own lock.</summary>
    NotShared,

    /// <summary>The lock records no writes, so its next holder does not wait for its cache.</summary>
    NoVersions,
}

/// <summary>Injects a <see cref="LockDefect"/> into the calls of one worker.</summary>
/// <param name="onWritten">Receives the kind of each object that the worker has applied.</param>
internal sealed class LockTampering(IKubernetesApi inner, LockDefect defect, int worker, Action<string> onWritten)
    : DelegatingKubernetesApi(inner)
{
    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        base.GetAsync(IsLock(key) ? key with { Name = NameOf(key) } : key, cancellationToken);

    public override async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var written = await base.ApplyAsync(
            IsLock(desired.Key) ? Tamper(desired) : desired,
            options,
            cancellationToken
        );
        onWritten(desired.Key.Type.Kind);
        return written;
    }

    private static bool IsLock(ObjectKey key) => key.Name.StartsWith("gitopskafka-budget-", StringComparison.Ordinal);

    private string NameOf(ObjectKey key) => defect == LockDefect.NotShared ? $"{key.Name}-{worker}" : key.Name;

    private KubeObject Tamper(KubeObject configMap)
    {
        var json = configMap.ToNode();
        json["metadata"]!["name"] = NameOf(configMap.Key);
        var data = json["data"]!.AsObject();
        if (defect == LockDefect.NoVersions)
        {
            foreach (var key in data.Select(entry => entry.Key).Except(["holder", "expires"]).ToList())
                data.Remove(key);
        }

        return KubeObject.Of(configMap.Key.Type, json);
    }
}
