using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>The base class of the definitions of the kinds that run backup pods or restore pods.</summary>
/// <inheritdoc cref="KindDefinition{TResource}"/>
public abstract class BackupPodsKind<TResource>(string plural) : KindDefinition<TResource>(plural), IWorkloadKind
    where TResource : Resource
{
    public sealed override KindCategory Category => KindCategory.Workload;

    public sealed override ImmutableArray<ResourceType> GeneratedTypes => BackupRenderer.Types;

    public sealed override ImmutableArray<ResourceType> WatchedTypes => GeneratedTypes.Add(ResourceType.Pods);

    /// <summary>False, because pods cannot be rendered without a valid storage location.</summary>
    internal sealed override bool CanPlanInvalid => false;

    /// <summary>A change only writes objects. It does not wait for the pods, however long they run.</summary>
    public sealed override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Short;

    public PodGroup[] PodGroupsOf(Resource resource)
    {
        var spec = BackupIdentity.Of(resource).Spec;
        return [new PodGroup(FieldPath.Spec, spec.Resources, spec.Template)];
    }

    public DriftDetection? DriftDetectionOf(Resource resource) => BackupIdentity.Of(resource).Spec.DriftDetection;

    public bool IsExternallyScalable(Resource resource) => false;

    public Resource WithReplicas(Resource resource, int replicas) =>
        throw new NotSupportedException($"A {Name} has no scale subresource.");

    /// <summary>Returns true, because the Kubernetes objects alone determine whether a change is blocked.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        if (context.IsApplied)
            yield return context.Create(
                FollowUpAction.Write,
                "generate the token of its pods",
                BackupToken.KeyOf(context.Resource.Key)
            );
        else if (
            !context.IsDeleted
            && context.Inputs.SelectMany(context.Planning.EffectsOf).OfType<ClusterEffect.ConvertSecurity>().Any()
        )
            yield return context.Create(FollowUpAction.Generate, "follow the ports of its cluster");
    }

    private protected override Change? Plan(
        ResourceDifference difference,
        TResource resource,
        ObservedState observed
    ) => BackupPlanning.Plan(difference, observed);

    /// <summary>Returns no effects. Kubernetes deletes the generated objects, and the stored data is kept.</summary>
    protected override IEnumerable<Effect> PlanDeletion(TResource resource, ObservedState observed) => [];
}
