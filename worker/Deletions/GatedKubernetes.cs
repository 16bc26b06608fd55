using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Passes the deletion of a PVC, a Secret or a GitOpsKafka resource through the <see cref="DeletionGate"/>. A pod
/// needs a <see cref="PodPermit"/>. All other objects can be generated again. Thread-safe.
/// </summary>
/// <param name="getGate">Resolves the gate, which itself reads through this client.</param>
internal sealed class GatedKubernetes(IKubernetesApi inner, Func<DeletionGate> getGate) : DelegatingKubernetesApi(inner)
{
    public override async Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken)
    {
        await RequireAsync(key, cancellationToken);
        return await base.DeleteAsync(key, uid, cancellationToken);
    }

    public override async Task<bool> DeleteAndOrphanAsync(
        ObjectKey key,
        string uid,
        CancellationToken cancellationToken
    )
    {
        await RequireAsync(key, cancellationToken);
        return await base.DeleteAndOrphanAsync(key, uid, cancellationToken);
    }

    private Task RequireAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (key.Type == ResourceType.Pods && !PodPermit.Covers(key))
            throw new DeletionDeniedException($"{key}", "the pod gate has not allowed it");
        if (key.Type == ResourceType.PersistentVolumeClaims)
            return getGate().RequireAsync(new Destruction(DestructibleType.Volume, key.Name), cancellationToken);
        if (key.Type == ResourceType.Secrets)
            return getGate().RequireAsync(new Destruction(DestructibleType.Credential, key.Name), cancellationToken);
        return key.Type.Group == ResourceKinds.Group
            ? getGate().RequireForResourceAsync(key, cancellationToken)
            : Task.CompletedTask;
    }
}
