using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Keeps the garbage collector from deleting the CAs of one cluster. They have no owner while the cluster exists, and
/// its teardown decides what becomes of them. Thread-safe. See decision 0008.
/// </summary>
/// <param name="uid">The UID of the live KafkaCluster.</param>
internal sealed class SecretRetainer(IKubernetesApi kubernetes, KafkaCluster cluster, string uid)
{
    private const string Owners = "ownerReferences";

    private readonly SecretOwnership _ownership = new(cluster, uid);

    /// <summary>Removes the owner references in advance, because a deletion can bypass the teardown.</summary>
    /// <returns>The updated Secrets.</returns>
    public async Task<ImmutableDictionary<ObjectKey, KubeObject>> DisownAsync(
        ImmutableDictionary<ObjectKey, KubeObject> secrets,
        CancellationToken cancellationToken
    )
    {
        foreach (var secret in secrets.Values)
        {
            if (!OwnerReference.AllOf(secret).Any() || !_ownership.IsOwnCa(secret))
                continue;
            try
            {
                await kubernetes.SetMetadataAsync(secret, Owners, [], cancellationToken);
            }
            catch (KubernetesApiException conflict) when (conflict.IsConflict)
            {
                // Another worker wrote first, and has removed the owners before any other write.
            }

            secrets = await kubernetes.GetAsync(secret.Key, cancellationToken) is { } current
                ? secrets.SetItem(secret.Key, current)
                : secrets.Remove(secret.Key);
        }

        return secrets;
    }

    /// <summary>Returns the write without its owner reference if the Secret must not have one.</summary>
    public SecretWrite KeepDisowned(SecretWrite write, KubeObject? live)
    {
        if (!_ownership.IsOwnCa(live ?? write.Secret))
            return write;
        var json = write.Secret.ToNode();
        json["metadata"]!.AsObject().Remove(Owners);
        return write with { Secret = KubeObject.Of(write.Secret.Key.Type, json) };
    }

    /// <summary>
    /// Hands the CAs of a cluster whose nodes have terminated to the garbage collector. It deletes them with the last
    /// retained PVC, or else with the cluster, so that an empty cluster with the same name does not trust the old
    /// certificates.
    /// </summary>
    public async Task ReleaseAsync(bool retainsVolumes, CancellationToken cancellationToken)
    {
        var claims = retainsVolumes ? await ListClaimsAsync(cancellationToken) : [];
        foreach (var key in _ownership.CaKeys)
        {
            if (await kubernetes.GetAsync(key, cancellationToken) is not { } secret || !_ownership.IsOwnCa(secret))
                continue;
            var owners =
                claims.Count > 0
                    ? [.. claims.Select(claim => claim.ToOwnerReference())]
                    : _ownership.Expected(key).ToNode()["metadata"]![Owners]!.AsArray();
            await kubernetes.SetMetadataAsync(secret, Owners, owners, cancellationToken);
        }
    }

    private async Task<List<KubeObject>> ListClaimsAsync(CancellationToken cancellationToken)
    {
        var claims = await kubernetes.ListAsync(
            ResourceType.PersistentVolumeClaims,
            cluster.Key.Namespace,
            $"{MetadataKeys.Cluster}={cluster.Key.Name}",
            cancellationToken
        );
        return [.. claims.Items.Where(claim => !claim.IsTerminating && !ForeignObjects.IsForeign(claim))];
    }
}
