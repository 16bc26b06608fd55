using System.Net;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// Reads the object that a write would affect, and rejects the write if the object is one of the
/// <see cref="ForeignObjects"/>. Thread-safe. See decision 0078.
/// </summary>
/// <param name="conflicts">Reports a rejection outside a change in the status. Null omits that.</param>
internal sealed class OwnershipCheck(IKubernetesApi kubernetes, NameConflicts? conflicts = null)
{
    /// <summary>The state of the installation itself, which an administrator may create in advance.</summary>
    private static readonly HashSet<(ResourceType Type, string Name)> InstallationState =
    [
        (ResourceType.Secrets, SignedCheckpoint.KeySecretName),
        (ResourceType.ConfigMaps, SignedCheckpoint.ConfigMapName),
        (ResourceType.ConfigMaps, EventCluster.RequestsName),
        (ResourceType.ConfigMaps, RepositoryConfigMap.Name),
        (ResourceType.Leases, Lease.RunName),
    ];

    /// <summary>
    /// Returns whether a write needs the check. The planner decides which source manages a GitOpsKafka resource. The
    /// writers of the installation's state, which several processes share, call <see cref="InstallationObjects"/>.
    /// </summary>
    public static bool Covers(ObjectKey key, KubeObject? desired)
    {
        if (
            key.Type.Group == ResourceKinds.Group
            || key.Type == ResourceType.Events
            || key.Type == ResourceType.KafkaOperations
        )
            return false;
        var isOfInstallation =
            InstallationState.Contains((key.Type, key.Name))
            || (desired is not null && (key.Type == ResourceType.Leases || key.Type == ResourceType.Namespaces));
        return !isOfInstallation || OwnerReference.AllOf(desired).Any();
    }

    /// <param name="desired">The object or patch to apply; null for another write.</param>
    /// <returns>The live object, or null if it does not exist.</returns>
    /// <exception cref="KubernetesApiException">The object is foreign, or it could not be read.</exception>
    public async Task<KubeObject?> RequireAsync(ObjectKey key, KubeObject? desired, CancellationToken cancellationToken)
    {
        var live = await ReadAsync(key, cancellationToken);
        if (live is not null && await IsForeignAsync(live, desired, cancellationToken))
            throw Reject(live, desired);
        if (desired is not null && key.Type == ResourceType.StatefulSets)
            await RequireMembersAsync(desired, live, cancellationToken);
        return live;
    }

    /// <summary>Returns the exception for a foreign object. A change reports that failure itself.</summary>
    public KubernetesApiException Reject(KubeObject live, KubeObject? desired)
    {
        var message = ForeignObjects.Describe(live, desired);
        if (desired is not null && WriteScope.Current is not { IsChange: true })
            conflicts?.Add(desired, message);
        return new KubernetesApiException(HttpStatusCode.Forbidden, ForeignObjects.NameTaken, message);
    }

    /// <summary>A PersistentVolume belongs to the owner of the PVC that is bound to it.</summary>
    private async Task<bool> IsForeignAsync(KubeObject live, KubeObject? desired, CancellationToken cancellationToken)
    {
        if (live.Key.Type == ResourceType.PersistentVolumeClaims && desired?.Label(RestoredClaims.Label) is not null)
        {
            var pods = await ListAsync(ResourceType.Pods, live.Key.Namespace, null, cancellationToken);
            return !RestoredClaims.IsLabeling(desired, live, pods);
        }

        if (
            live.Key.Type == ResourceType.PersistentVolumeClaims
            && live.Label(MetadataKeys.Cluster) is null
            && desired?.Label(MetadataKeys.Cluster) is { } label
        )
        {
            var selector = $"{MetadataKeys.Cluster}={label}";
            var users = await ListAsync(ResourceType.StatefulSets, live.Key.Namespace, selector, cancellationToken);
            if (users.Any(statefulSet => ProvidedClaims.IsLabeling(desired, live, statefulSet)))
                return false;
        }

        if (live.Key.Type != ResourceType.PersistentVolumes)
            return ForeignObjects.IsForeign(live, desired);
        var @namespace = live.At("spec", "claimRef")?.Text("namespace");
        var claims = await ListAsync(ResourceType.PersistentVolumeClaims, @namespace, null, cancellationToken);
        return claims
            .Where(claim => claim.At("spec")?.Text("volumeName") == live.Key.Name)
            .All(claim => ForeignObjects.IsForeign(claim));
    }

    /// <summary>
    /// Kubernetes mounts any PVC that has the expected name, and the pod then writes to it. A PVC that a pod of this
    /// StatefulSet already mounts is accepted, because it may have been restored without its labels.
    /// </summary>
    private async Task RequireMembersAsync(KubeObject desired, KubeObject? live, CancellationToken cancellationToken)
    {
        var added = StatefulSetMembers.AddedBy(desired, live);
        if (added.Count == 0)
            return;
        var pods = await ListAsync(ResourceType.Pods, desired.Key.Namespace, null, cancellationToken);
        foreach (var pod in pods.Where(pod => added.Contains(pod.Key)))
        {
            RequireOwn(pod);
            added.ExceptWith(StatefulSetMembers.ClaimsOf(pod));
        }

        if (!added.Any(key => key.Type == ResourceType.PersistentVolumeClaims))
            return;
        var claims = await ListAsync(
            ResourceType.PersistentVolumeClaims,
            desired.Key.Namespace,
            null,
            cancellationToken
        );
        foreach (var claim in claims.Where(claim => added.Contains(claim.Key)))
        {
            if (!RestoredClaims.MayMount(desired, claim, pods))
                RequireOwn(claim);
        }

        void RequireOwn(KubeObject member)
        {
            var expected = StatefulSetMembers.Expected(desired, member.Key);
            if (ForeignObjects.IsForeign(member, expected))
                throw Reject(member, expected);
        }
    }

    /// <summary>The worker's role allows it to list pods and PVCs, but not to get them.</summary>
    private async Task<KubeObject?> ReadAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (key.Type == ResourceType.Pods)
            return await FindAsync($"statefulset.kubernetes.io/pod-name={key.Name}") ?? await FindAsync(null);
        return key.Type == ResourceType.PersistentVolumeClaims
            ? await FindAsync(null)
            : await kubernetes.GetAsync(key, cancellationToken);

        async Task<KubeObject?> FindAsync(string? selector) =>
            (await ListAsync(key.Type, key.Namespace, selector, cancellationToken)).FirstOrDefault(live =>
                live.Key == key
            );
    }

    private async Task<ImmutableArray<KubeObject>> ListAsync(
        ResourceType type,
        string? @namespace,
        string? selector,
        CancellationToken cancellationToken
    ) => (await kubernetes.ListAsync(type, @namespace, selector, cancellationToken)).Items;
}
