using GitOpsKafka.Core.Kinds.Sources.Rules;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>The definition of <see cref="GitSource"/>, a repository that the reconciler tracks.</summary>
public sealed class SourceKind : KindDefinition<GitSource>
{
    private SourceKind()
        : base("gitsources") { }

    public static SourceKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkg"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("URL", "string", ".spec.url"),
        new("Branch", "string", ".spec.branch"),
        new("Tag", "string", ".status.tag"),
        new("Commit", "string", ".status.commit"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent => null;

    public override KindCategory Category => KindCategory.Source;

    public override DeletionPolicy Deletion { get; } = new(RiskClass.Safe, ProtectionRule.None, NeedsTeardown: false);

    public override ImmutableArray<ResourceType> GeneratedTypes => [];

    public override ImmutableArray<ResourceType> WatchedTypes => [];

    public override ImmutableArray<string> AllowedAnnotations => [MetadataKeys.ReconcileRequestedAt];

    internal override IEnumerable<Rule> Rules => [.. SourceRules.All, .. HelmRules.All, .. CommitStatusRules.All];

    /// <summary>Returns true, because the plan of a source uses no server.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    protected override bool IsDeletionProtected(GitSource resource) => false;

    private protected override Change? Plan(
        ResourceDifference difference,
        GitSource resource,
        ObservedState observed
    ) =>
        difference.MustApply || ApplyRejection.IsReported(difference.Live)
            ? difference.ToChange([], ExternalDifferences.None, null)
            : null;

    /// <summary>Returns no effects, because the resources of a deleted source are kept.</summary>
    protected override IEnumerable<Effect> PlanDeletion(GitSource resource, ObservedState observed) => [];
}
