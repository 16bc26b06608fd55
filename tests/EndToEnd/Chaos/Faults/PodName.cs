using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>A pod of a StatefulSet as the target of a fault. The pod may be restarting or missing. Immutable.</summary>
internal sealed record PodName(string Namespace, string Name)
{
    public bool IsProduct =>
        Name.StartsWith("gitopskafka-reconciler-", StringComparison.Ordinal)
        || Name.StartsWith("gitopskafka-worker-", StringComparison.Ordinal);

    /// <summary>The ID of the volume of a Kafka node.</summary>
    public int Volume { get; init; }

    private string Pvc => IsProduct ? $"data-{Name}" : $"data-{Volume}-{Name}";

    public static PodName OfProduct(string name) => new(HelmRelease.Namespace, name);

    /// <returns>Null if the pod does not exist.</returns>
    public Task<V1Pod?> FindAsync(IKubernetes kubernetes) =>
        OrNullAsync(kubernetes.CoreV1.ReadNamespacedPodAsync(Name, Namespace));

    /// <returns>Null if the pod's PVC does not exist.</returns>
    public Task<V1PersistentVolumeClaim?> FindPvcAsync(IKubernetes kubernetes) =>
        OrNullAsync(kubernetes.CoreV1.ReadNamespacedPersistentVolumeClaimAsync(Pvc, Namespace));

    /// <summary>Returns the folder on this machine that is the pod's volume.</summary>
    public async Task<string> GetVolumeAsync(IKubernetes kubernetes)
    {
        var name = await Eventually.GetAsync(
            async () => (await FindPvcAsync(kubernetes))?.Spec.VolumeName,
            $"{Pvc} to be bound"
        );
        return (await kubernetes.CoreV1.ReadPersistentVolumeAsync(name)).Spec.HostPath.Path;
    }

    public override string ToString() => Name;

    private static async Task<T?> OrNullAsync<T>(Task<T> read)
        where T : class
    {
        try
        {
            return await read;
        }
        catch (HttpOperationException failure) when (failure.Response.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }
}
