using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Deletes the connectors of a terminating KafkaMirror and the credentials in its Secret. The copied topics and the
/// offsets are kept. Thread-safe.
/// </summary>
internal sealed class MirrorRemovalLoop(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    IConnectApiProvider connects,
    MirrorSecretWriter secrets,
    StatusWriter status,
    DelayRecorder delays
) : ServerRemovalLoop(MirrorKind.Instance.Type, kubernetes, observer, delays)
{
    protected override async Task RemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        // The Secret comes first, because Connect workers that wait for it cannot respond.
        await secrets.ClearAsync(live.Key.Name, cluster, cancellationToken);
        foreach (var connector in MirrorConnectors.NamesOf(live.Key.Name))
            await connects.For(cluster).DeleteConnectorAsync(connector, cancellationToken);
    }

    protected override Task ReportHealthAsync(KubeObject live, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(live, MirrorStatus.Read(live).WithHealth(live, health, status.Now), cancellationToken);
}
