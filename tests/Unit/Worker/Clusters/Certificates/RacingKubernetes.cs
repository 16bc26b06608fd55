using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

/// <summary>
/// A Kubernetes API that runs a callback before each write, so that a test can let another client win the race.
/// </summary>
internal sealed class RacingKubernetes(IKubernetesApi inner, Func<ObjectKey, Task> beforeWrite) : KubernetesApiStub
{
    public override async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        await beforeWrite(desired.Key);
        return await inner.ApplyAsync(desired, options, cancellationToken);
    }

    public override async Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        await beforeWrite(desired.Key);
        await inner.CreateAsync(desired, cancellationToken);
    }

    public override async Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        await beforeWrite(desired.Key);
        return await inner.ApplyStatusAsync(desired, options, cancellationToken);
    }

    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        inner.GetAsync(key, cancellationToken);
}
