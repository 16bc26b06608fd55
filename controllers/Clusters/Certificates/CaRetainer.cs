using System.Collections.Immutable;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Certificates;

/// <summary>
/// Keeps the CAs of a deleted cluster for as long as its volumes exist, so that its clients can connect if it returns.
/// Thread-safe.
/// </summary>
/// <param name="uid">The UID of the live KafkaCluster.</param>
internal sealed class CaRetainer(IKubernetesApi kubernetes, KafkaCluster cluster, string uid)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.RetentionManager);

    private readonly SecretOwnership _ownership = new(cluster, uid);

    /// <summary>
    /// Adds the remaining PVCs to the owners of the CA Secrets. The garbage collector then deletes those Secrets with the
    /// last PVC, so that an empty cluster with the same name does not trust the old certificates.
    /// </summary>
    public async Task RetainAsync(CancellationToken cancellationToken)
    {
        var claims = await kubernetes.ListAsync(
            ResourceType.PersistentVolumeClaims,
            cluster.Key.Namespace,
            $"{MetadataKeys.Cluster}={cluster.Key.Name}",
            cancellationToken
        );
        var retained = claims.Items.Where(claim => !claim.IsTerminating && !ForeignObjects.IsForeign(claim)).ToList();
        if (retained.Count == 0)
            return;
        foreach (var key in _ownership.CaKeys)
        {
            if (await kubernetes.GetAsync(key, cancellationToken) is { } secret && secret.IsOwnedBy(uid))
                await SetOwnersAsync(secret, [.. retained.Select(ReferenceTo)], cancellationToken);
        }
    }

    /// <summary>Makes the cluster the owner of retained CAs, so that they follow its reclaim policy again.</summary>
    /// <returns>The updated Secrets.</returns>
    public async Task<ImmutableDictionary<ObjectKey, KubeObject>> AdoptAsync(
        ImmutableDictionary<ObjectKey, KubeObject> secrets,
        CancellationToken cancellationToken
    )
    {
        foreach (var key in _ownership.CaKeys)
        {
            if (secrets.GetValueOrDefault(key) is not { } secret || !IsRetained(secret))
                continue;
            var owners = _ownership.Expected(key).ToNode()["metadata"]!["ownerReferences"]!.DeepClone().AsArray();
            secrets = secrets.SetItem(key, await SetOwnersAsync(secret, owners, cancellationToken));
        }

        return secrets;
    }

    private static bool IsRetained(KubeObject secret) =>
        OwnerReference.AllOf(secret).ToList() is { Count: > 0 } owners
        && owners.TrueForAll(owner => owner.IsOfType(ResourceType.PersistentVolumeClaims));

    private static JsonObject ReferenceTo(KubeObject claim) =>
        new()
        {
            ["apiVersion"] = claim.Key.Type.ApiVersion,
            ["kind"] = claim.Key.Type.Kind,
            ["name"] = claim.Key.Name,
            ["uid"] = claim.Uid,
        };

    /// <summary>
    /// Replaces the owners that an earlier call has set. Kubernetes 1.20 can keep a PVC among them, which is harmless,
    /// because the PVCs follow the reclaim policy too. The ownership check needs the label.
    /// </summary>
    private Task<KubeObject> SetOwnersAsync(KubeObject secret, JsonArray owners, CancellationToken cancellationToken)
    {
        var metadata = new JsonObject
        {
            ["labels"] = new JsonObject { [MetadataKeys.Cluster] = cluster.Key.Name },
            ["ownerReferences"] = owners,
        };
        return kubernetes.ApplyAsync(secret.ToApplyPatch("metadata", metadata), Options, cancellationToken);
    }
}
