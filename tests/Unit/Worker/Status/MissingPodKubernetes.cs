using System.Runtime.CompilerServices;

namespace GitOpsKafka.Tests.Unit.Worker.Status;

/// <summary>A Kubernetes API whose lists and watches omit one pod, as if it were never created.</summary>
internal sealed class MissingPodKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    /// <summary>The name of the pod, or null to omit none.</summary>
    public string? MissingPod { get; set; }

    public int EventLists { get; private set; }

    public override async Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        if (type == ResourceType.Events)
            EventLists++;
        var list = await base.ListAsync(type, @namespace, labelSelector, cancellationToken);
        return list with { Items = list.Items.RemoveAll(live => live.Key.Name == MissingPod) };
    }

    public override async IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (
            var change in base.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken)
        )
        {
            if (change.Object is null || change.Object.Key.Name != MissingPod)
                yield return change;
        }
    }
}
