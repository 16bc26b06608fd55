using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Kinds.Backups.Rendering;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Backups;

/// <summary>Reads what the plan of a backup or a restore needs directly from the API server. Thread-safe.</summary>
internal sealed class BackupObjectReader(IKubernetesApi kubernetes, WorkerImageReader images)
{
    /// <summary>
    /// Returns the resource, its related resources and its generated objects. A new resource gets the image that
    /// <see cref="BackupLoop"/> is about to record in its status.
    /// </summary>
    /// <param name="live">The live resource; null if it does not exist.</param>
    public async Task<ObservedState> ObserveAsync(
        DesiredResource desired,
        KubeObject? live,
        CancellationToken cancellationToken
    )
    {
        var key = desired.Key;
        var referenced = BackupRenderer.ReferencedBy(desired.Value).Select(ResourceKinds.ObjectOf).ToList();
        var related = await Task.WhenAll(referenced.Select(other => kubernetes.GetAsync(other, cancellationToken)));
        var lists = await Task.WhenAll(
            BackupRenderer
                .Types.Select(type =>
                    kubernetes.ListAsync(type, key.Namespace, BackupRenderer.SelectorOf(key), cancellationToken)
                )
                .Append(kubernetes.ListAsync(ResourceKinds.Registries, key.Namespace, null, cancellationToken))
        );

        List<KubeObject> objects = [.. related.OfType<KubeObject>(), .. lists.SelectMany(list => list.Items)];
        if (live is not null)
            objects.Add(BackupResources.WithWorkerImage(live, await images.ReadAsync(cancellationToken)));
        return UncachedObserver.ToObservedState(
            objects,
            [
                desired.Manifest.Key.Type,
                ResourceKinds.Registries,
                .. referenced.Select(other => other.Type),
                .. BackupRenderer.Types,
            ]
        );
    }
}
