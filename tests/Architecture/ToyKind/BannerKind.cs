using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>The definition of <see cref="Banner"/>.</summary>
internal sealed class BannerKind() : KindDefinition<Banner>("banners")
{
    /// <summary>It precedes <see cref="Instance"/>, whose initializer reads it.</summary>
    public static DestructibleType BannerType { get; } = new("banner");

    public static BannerKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkb"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [new("Text", "string", ".status.text"), .. PrinterColumn.Common];

    public override ReferenceField? Parent { get; } =
        ReferenceField.Of<Banner>("clusterRef", KafkaCluster.KindName, banner => banner.Spec.ClusterRef);

    public override KindCategory Category => KindCategory.ServerObject;

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Safe, ProtectionRule.General, NeedsTeardown: false)
        {
            ServerObject = "text on the board",
            Destroys = BannerType,
        };

    public override ImmutableArray<ResourceType> GeneratedTypes => [];

    public override ImmutableArray<ResourceType> WatchedTypes => [];

    public override ImmutableArray<OperationType> Operations { get; } = [BannerFlash.Instance];

    internal override IEnumerable<Rule> Rules =>
        [
            Rule.State<Banner>(
                "BAN-01",
                Severity.Deny,
                "A banner has no exclamation mark",
                "The notice board cannot display an exclamation mark.",
                CheckText
            ),
        ];

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ParentOf(live) is { } cluster && observed.ViewsOf<BoardView>().ContainsKey(cluster);

    protected override bool IsDeletionProtected(Banner resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(ResourceDifference difference, Banner resource, ObservedState observed)
    {
        // A board that was not observed is unknown, not empty.
        if (!observed.ViewsOf<BoardView>().TryGetValue(resource.ClusterKey, out var board))
            return difference.MustApply ? difference.ToChange([], ExternalDifferences.None, null) : null;

        var (name, text) = (resource.Metadata.Name, resource.Spec.Text);
        var shown = board.Texts.GetValueOrDefault(name);
        if (shown == text)
        {
            var needsChange = difference.MustApply || difference.IsUnsettled;
            return needsChange ? difference.ToChange([], ExternalDifferences.None, null) : null;
        }

        FieldDelta[] deltas = shown is null ? [] : [new("board.text", ToJson(shown), ToJson(text))];
        return difference.ToChange(
            [new BannerEffect.ShowBanner(name, text)],
            ExternalDifferences.None.With(deltas),
            null
        );
    }

    protected override IEnumerable<Effect> PlanDeletion(Banner resource, ObservedState observed) =>
        [new BannerEffect.RemoveBanner(resource.Metadata.Name)];

    private static IEnumerable<Finding> CheckText(Banner banner, RuleInput input)
    {
        if (banner.Spec.Text.Contains('!', StringComparison.Ordinal))
            yield return Finding.Invalid(FieldPath.Spec.Field("text"), banner.Spec.Text, "remove the exclamation mark");
    }

    private static JsonElement ToJson(string text) => JsonSerializer.SerializeToElement(text);
}
