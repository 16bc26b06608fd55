using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors.Rules;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>The definition of <see cref="KafkaMirror"/>, a pair of MirrorMaker connectors in Kafka Connect.</summary>
public sealed class MirrorKind : ServerObjectKind<KafkaMirror>, ILocallyPlannedKind, IHeldKind
{
    private MirrorKind()
        : base("kafkamirrors") { }

    public static MirrorKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkmi"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Source", "string", ".spec.sourceRef.name"),
        new("Connect", "string", ".spec.connectRef.name"),
        new("Lag", "integer", ".status.lag"),
        new("Offsets synced", "string", $".status.conditions[?(@.type==\"{MirrorChecks.OffsetsSynced}\")].status"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField.Of<KafkaMirror>("connectRef", KafkaConnect.KindName, mirror => mirror.Spec.ConnectRef) with
        {
            HasOwnImmutabilityRule = true,
        };

    public override ImmutableArray<ReferenceField> OtherReferences { get; } =
    [
        ReferenceField
            .Of<KafkaMirror>("sourceRef", KafkaCluster.KindName, mirror => mirror.Spec.SourceRef)
            .OrKind(ExternalKafkaCluster.KindName),
        ReferenceField.Of<KafkaMirror>("sourceUserRef", KafkaUser.KindName, mirror => mirror.Spec.SourceUserRef),
    ];

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Availability, ProtectionRule.General, NeedsTeardown: true)
        {
            Destroys = DestructibleType.Connector,
            DeletesGeneratedSecrets = true,
        };

    public override ImmutableArray<OperationType> Operations { get; } = [ConnectorRestarts.Instance];

    public override ImmutableArray<string> AllowedAnnotations { get; } = [NodeAnnotations.RestartReason];

    /// <summary>Kafka Connect rejects the connectors until its workers mount the generated Secret.</summary>
    public override bool IsRetriedAfterParentRollout => true;

    public bool StaysReadyWhileHeld => true;

    internal override IEnumerable<Rule> Rules => [.. MirrorFieldRules.All, .. MirrorReferenceRules.All];

    internal override bool NeedsValidation(Change change) =>
        change.Effects.Any(effect => effect is ConnectorEffect.CreateConnector or ConnectorEffect.ConfigureConnector)
        || UncheckedChanges.SetsSpec(change, "config", "topics", "groups", "replicationFactor", "tasksMax");

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Unbatched;

    public object? SelectView(Resource resource, ObservedState observed) =>
        observed.ViewsOf<MirrorConnectorViews>().GetValueOrDefault(((KafkaMirror)resource).ConnectKey) is { } views
            ? (views, ConnectorRestarts.IsHandled(resource, observed))
            : null;

    public Hold? FindHold(Resource resource, Holds holds) =>
        ConnectorHolds.Find(MirrorConnectors.Unconfigured((KafkaMirror)resource), holds);

    internal override bool AcceptsLossWith(GrantedApproval granted, KubeObject live) =>
        live.Status.Text("gapsId") is { } gaps && granted.Covers(gaps);

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ParentOf(live) is { } parent && observed.ViewsOf<MirrorConnectorViews>().ContainsKey(parent);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        MirrorRisks
            .Between(((KafkaMirror)previous).Spec, ((KafkaMirror)desired).Spec)
            .Concat(MirrorRisks.OfTopicSync((KafkaMirror)previous, (KafkaMirror)desired, context));

    internal override IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) =>
        MirrorRisks.OfCreation((KafkaMirror)desired, context);

    /// <summary>The connectors refer to the revision of the Secret, which a plan does not read.</summary>
    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        var key = context.Resource.Key;
        var secret = MirrorSecret.KeyOf(key.Namespace, key.Name);
        if (context.IsDeleted)
        {
            yield return context.Create(FollowUpAction.Write, "clear its credentials while they are mounted", secret);
            yield return context.Create(FollowUpAction.Delete, "delete its credentials", secret);
        }
        else if (
            context.IsApplied
            || context.HasChangedInput([.. ClusterKind.FieldsForClients, "authentication", "secret", "userRef"])
        )
        {
            yield return context.Create(FollowUpAction.Write, "store the connections to both clusters", secret);
            foreach (var name in MirrorConnectors.NamesOf(key.Name))
                yield return context.Create(
                    FollowUpAction.Request,
                    $"maintain connector {name} with those connections"
                );
        }
    }

    protected override bool IsDeletionProtected(KafkaMirror resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaMirror resource,
        ObservedState observed
    ) => MirrorPlanning.Plan(difference, resource, observed);

    /// <summary>Returns no effects, because a worker deletes the connectors during the teardown.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaMirror resource, ObservedState observed) =>
        MirrorConnectors.NamesOf(resource.Metadata.Name).Select(name => new ConnectorEffect.DeleteConnector(name, []));
}
