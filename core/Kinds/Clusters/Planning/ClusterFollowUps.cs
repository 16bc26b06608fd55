using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Lists the <see cref="FollowUp"/>s of a cluster. Pure.</summary>
internal sealed class ClusterFollowUps(FollowUpContext context)
{
    private readonly KafkaCluster _cluster = (KafkaCluster)context.Resource;

    private IEnumerable<ObjectKey> Authorities => new SecretOwnership(_cluster, "").CaKeys;

    /// <summary>Lists what the canary of a KafkaCluster or an ExternalKafkaCluster does to its topic.</summary>
    public static IEnumerable<FollowUp> OfCanary(FollowUpContext context)
    {
        if (!context.IsApplied)
            yield break;
        if (((IMonitoredCluster)context.Resource).Monitoring?.Canary is { Enabled: true })
            yield return context.Create(FollowUpAction.Request, $"maintain topic {CanaryTopic.Name} for the canary");
        else if (
            context.Live is { } live
            && MonitoredClusters.TryRead(live)?.Canary() is not null
            && ServerPolicy.Of(context.Resource).AllowsDeletion
        )
            yield return context.Create(FollowUpAction.Request, $"delete topic {CanaryTopic.Name} of the canary");
    }

    public IEnumerable<FollowUp> List() =>
        context.IsDeleted ? ListTeardown()
        : context.IsApplied ? [.. ListNodes(), .. ListSecurity(), .. OfCanary(context), .. ListPartitions()]
        : ListPartitions();

    private IEnumerable<FollowUp> ListTeardown()
    {
        var claims = FindMembers(ResourceType.PersistentVolumeClaims).Select(claim => claim.Key);
        var disposable = ClusterKind
            .Instance.Deletion.FindDisposableClaims(context.Live!, context.Observed)
            .Select(claim => claim.Key)
            .ToList();
        var pods = FindMembers(ResourceType.Pods).Select(pod => pod.Key);
        yield return context.Create(FollowUpAction.Delete, "stop its nodes", pods);
        yield return context.Create(FollowUpAction.Delete, "delete its volumes", disposable);
        yield return context.Create(FollowUpAction.Update, "keep and mark its volumes", claims.Except(disposable));
        yield return context.Create(FollowUpAction.Update, "let its CAs stay or go with its volumes", Authorities);
    }

    private IEnumerable<FollowUp> ListNodes()
    {
        var written = FindWrittenStatefulSets().ToList();
        var desired = written.UnionBy(FindMembers(ResourceType.StatefulSets), set => set.Key).ToList();
        var running = FindMembers(ResourceType.Pods).Select(pod => pod.Key).ToList();
        var remaining = desired.SelectMany(StatefulSetMembers.PodsOf).ToList();
        var isRestarted = context.Effects.Any(effect => effect.ListRestartedPods().Any());
        yield return context.Create(
            FollowUpAction.Update,
            "annotate its pods with their racks, addresses and restart requests",
            remaining.Concat(running)
        );

        // Kubernetes does not manage a detached pod, and adds no volume to a pod that exists.
        var added =
            from set in written
            let live = context.Observed.Find(set.Key)
            where set.Annotation(MetadataKeys.DetachedPods) is not null || (live is not null && isRestarted)
            from member in StatefulSetMembers.AddedBy(set, live)
            orderby member
            select member;
        yield return context.Create(FollowUpAction.Write, "create pods and volumes", added);
        yield return context.Create(FollowUpAction.Delete, "stop the removed nodes", running.Except(remaining));
        yield return context.Create(
            FollowUpAction.Update,
            "take its retained volumes back",
            FindMembers(ResourceType.PersistentVolumeClaims)
                .Where(claim => claim.Annotation(ClusterLosses.RetainedConfig) is not null)
                .Select(claim => claim.Key)
        );
    }

    private IEnumerable<FollowUp> ListSecurity()
    {
        var previous = context.Live is { } live ? LiveRelatedResources.Read(live) as KafkaCluster : null;
        var (before, after) = (previous is null ? [] : CertificatesOf(previous), CertificatesOf(_cluster));
        if (after.Count > 0)
            yield return context.Create(FollowUpAction.Write, "issue certificates", Authorities.Concat(after));
        yield return context.Create(FollowUpAction.Delete, "delete unused certificates", before.Except(after));
        if (
            previous?.Spec.Authorization is { PermissiveUntilApproved: true }
            && _cluster.Spec.Authorization is { PermissiveUntilApproved: not true }
        )
            yield return context.Create(FollowUpAction.Request, "enforce the ACLs, if that still awaits its approval");
    }

    /// <summary>A change of a topic can move replicas and skew the load, just as one of the cluster can.</summary>
    private IEnumerable<FollowUp> ListPartitions()
    {
        var changing = context.Planning.ActiveIn(_cluster.Key).ToList();
        if (context.IsApplied || changing.SelectMany(context.Planning.EffectsOf).OfType<IReplicaMoveEffect>().Any())
        {
            var identity = new ClusterIdentity(_cluster, "");
            var budgets = identity
                .RolesWithoutPools.Select(role => DisruptionBudgetRenderer.Render(role).Key)
                .Concat(context.OwnedObjects(ResourceType.PodDisruptionBudgets));
            yield return context.Create(FollowUpAction.Update, "hold evictions while they are unsafe", budgets);
        }

        if (changing.Count > 0 && _cluster.Spec.Rebalance.Automatic is { Mode: not AutomationMode.Recommend })
            yield return context.Create(FollowUpAction.Request, "rebalance automatically if the load becomes uneven");
    }

    private static List<ObjectKey> CertificatesOf(KafkaCluster cluster) =>
        [
            .. new ClusterIdentity(cluster, "")
                .Roles.Where(role => role.HasCertificates)
                .Select(role => CertificateSecrets.LeafSecretName(role.Name))
                .Concat(cluster.Spec.InternalTls ? [CertificateSecrets.OperatorSecretName(cluster.Key.Name)] : [])
                .Select(name => new ObjectKey(ResourceType.Secrets, cluster.Key.Namespace, name)),
        ];

    private IEnumerable<KubeObject> FindWrittenStatefulSets() =>
        context
            .Effects.Select(effect =>
                effect switch
                {
                    Effect.ApplyObject apply => apply.Desired,
                    Effect.ReplaceObject replace => replace.Desired,
                    ClusterEffect.EndBrokers end => end.StatefulSet,
                    _ => null,
                }
            )
            .OfType<KubeObject>()
            .Where(written => written.Key.Type == ResourceType.StatefulSets)
            .Reverse();

    private IEnumerable<KubeObject> FindMembers(ResourceType type) =>
        context
            .Observed.InNamespace(type, _cluster.Key.Namespace)
            .Where(member => member.Label(MetadataKeys.Cluster) == _cluster.Key.Name)
            .OrderBy(member => member.Key);
}
