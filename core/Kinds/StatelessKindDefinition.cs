using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds;

/// <summary>The base class of the definition of a kind that runs <see cref="StatelessPods"/>.</summary>
/// <inheritdoc cref="KindDefinition{TResource}"/>
public abstract class StatelessKindDefinition<TResource>(string plural)
    : KindDefinition<TResource>(plural),
        IWorkloadKind
    where TResource : Resource
{
    public sealed override ScalePaths? Scale => ScalePaths.ForStatelessPods;

    public sealed override KindCategory Category => KindCategory.Workload;

    /// <summary>The pods keep their state in Kafka, so the resource can be recreated without loss.</summary>
    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Availability, ProtectionRule.General, NeedsTeardown: false);

    public override ImmutableArray<ResourceType> WatchedTypes => GeneratedTypes.Add(ResourceType.Pods);

    public PodGroup[] PodGroupsOf(Resource resource)
    {
        var pods = PodsOf((TResource)resource);
        return [new PodGroup(FieldPath.Spec, pods.Resources, pods.Template) { Jvm = JvmOf((TResource)resource) }];
    }

    public DriftDetection? DriftDetectionOf(Resource resource) => PodsOf((TResource)resource).DriftDetection;

    public bool IsExternallyScalable(Resource resource) => true;

    public Resource WithReplicas(Resource resource, int replicas) => WithPodCount((TResource)resource, replicas);

    /// <summary>Returns true, because the Kubernetes objects alone determine whether a change is blocked.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    internal sealed override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context)
    {
        var hazards = RateSpec((TResource)previous, (TResource)desired)
            .Concat(RateNewReferences(previous, desired, context));
        return PodsOf((TResource)desired).Replicas == 0 && PodsOf((TResource)previous).Replicas > 0
            ? hazards.Prepend(new Hazard(RiskClass.Availability, "the removal of all pods"))
            : hazards;
    }

    protected sealed override bool IsDeletionProtected(TResource resource) => PodsOf(resource).DeletionProtection;

    /// <summary>Returns no effects, because Kubernetes deletes the generated objects with their owner.</summary>
    protected override IEnumerable<Effect> PlanDeletion(TResource resource, ObservedState observed) => [];

    /// <summary>Returns the risks of changing the fields that only this kind has. May be empty.</summary>
    protected abstract IEnumerable<Hazard> RateSpec(TResource previous, TResource resource);

    /// <summary>Returns the spec of the resource.</summary>
    protected abstract StatelessPods PodsOf(TResource resource);

    /// <summary>Returns the JVM options of the pods, or null if they have none.</summary>
    protected virtual JvmOptions? JvmOf(TResource resource) => null;

    /// <summary>Returns a copy of the resource with another <c>spec.replicas</c>.</summary>
    protected abstract TResource WithPodCount(TResource resource, int replicas);

    /// <summary>Pods are rendered only once their references exist, so no effect has this restart.</summary>
    private static IEnumerable<Hazard> RateNewReferences(Resource previous, Resource desired, RiskContext context) =>
        from reference in ResourceReference.Of(desired).Except(ResourceReference.Of(previous))
        let key = ResourceKey.TryOf(reference.Kind, reference.Namespace, reference.Name)
        where key is not null && context.FindLive(key) is null
        select new Hazard(RiskClass.Restart, $"the new reference to {key}");
}
