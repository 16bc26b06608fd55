namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The base class of a kind that describes a server that GitOpsKafka connects to but does not run. Such a resource has
/// no parent and generates no objects.
/// </summary>
public abstract class ExternalServerKind<TServer>(string plural) : ServerObjectKind<TServer>(plural)
    where TServer : Resource
{
    public override ReferenceField? Parent => null;

    public override DeletionPolicy Deletion { get; } = new(RiskClass.Safe, ProtectionRule.None, NeedsTeardown: false);

    /// <summary>Returns true, because the plan of the resource itself uses no server.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) =>
        ServerPolicy.Of(change.Key, observed).AllowsDeletion
            ? DependentDeletions.BlockIfPending(change, deletions, observed)
            : change;

    protected override bool IsDeletionProtected(TServer resource) => false;

    private protected override Change? Plan(ResourceDifference difference, TServer resource, ObservedState observed) =>
        difference.MustApply || ApplyRejection.IsReported(difference.Live)
            ? difference.ToChange([], ExternalDifferences.None, null)
            : null;

    /// <summary>Returns no effects, because the server and its contents are kept.</summary>
    protected override IEnumerable<Effect> PlanDeletion(TServer resource, ObservedState observed) => [];
}
