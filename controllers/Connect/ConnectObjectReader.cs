using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Connect;

/// <summary>
/// Observes a KafkaConnect directly from the API server, because a cache may lag behind this worker's own writes.
/// Thread-safe.
/// </summary>
internal sealed class ConnectObjectReader(IKubernetesApi kubernetes)
{
    /// <summary>Observes a KafkaConnect, the inputs of its workers and its generated objects.</summary>
    public async Task<ObservedState> ObserveConnectAsync(
        KafkaConnect connect,
        bool includesPods,
        CancellationToken cancellationToken
    )
    {
        var types = includesPods ? ConnectRenderer.Types.Add(ResourceType.Pods) : ConnectRenderer.Types;
        var keys = ConnectReferences.KeysOf(connect).Append(ResourceKinds.ObjectOf(connect.Key)).ToList();
        var resourcesTask = Task.WhenAll(keys.Select(key => kubernetes.GetAsync(key, cancellationToken)));
        var generated = await Task.WhenAll(
            types.Select(type =>
                kubernetes.ListAsync(
                    type,
                    connect.Metadata.Namespace,
                    $"{MetadataKeys.Cluster}={ConnectRenderer.LabelOf(connect.Metadata.Name)}",
                    cancellationToken
                )
            )
        );
        return UncachedObserver.ToObservedState(
            [.. (await resourcesTask).OfType<KubeObject>(), .. generated.SelectMany(list => list.Items)],
            [.. keys.Select(key => key.Type), .. types]
        );
    }
}
