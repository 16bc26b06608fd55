using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors.Rules;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.ExternalServices.Rules;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>The definition of <see cref="KafkaConnector"/>, a connector in Kafka Connect.</summary>
public sealed class ConnectorKind : ServerObjectKind<KafkaConnector>, ILocallyPlannedKind, IHeldKind, ITenantKind
{
    private ConnectorKind()
        : base("kafkaconnectors") { }

    public static ConnectorKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkcr"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Connect", "string", ".spec.connectRef.name"),
        new("Class", "string", ".spec.class"),
        new("Tasks", "integer", ".spec.tasksMax"),
        new("State", "string", ".status.state"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaConnector>("connectRef", KafkaConnect.KindName, connector => connector.Spec.ConnectRef)
            .OrKind(ExternalKafkaConnect.KindName)
            .InAnyNamespace() with
        {
            HasOwnImmutabilityRule = true,
        };

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Safe, ProtectionRule.General, NeedsTeardown: true) { Destroys = DestructibleType.Connector };

    public override ImmutableArray<OperationType> Operations { get; } =
    [OffsetRequests.Instance, ConnectorRestarts.Instance];

    public override ImmutableArray<string> AllowedAnnotations { get; } = [NodeAnnotations.RestartReason];

    /// <summary>Kafka Connect rejects a connector until its workers have the plugin.</summary>
    public override bool IsRetriedAfterParentRollout => true;

    public bool StaysReadyWhileHeld => true;

    internal override string FieldWithExactNumbers => "offsets";

    internal override IEnumerable<Rule> Rules =>
        [
            .. SecretReferenceRules.All,
            .. ConnectorFieldRules.All,
            .. ConnectorSecretRules.All,
            .. SinkTopicRules.All,
            .. SchemaHistoryRules.All,
            .. ConnectorPluginRules.All,
            .. TransformRules.All,
            .. ConnectorLoopRules.All,
            .. OffsetRequestRules.All,
            .. ExternalServiceRules.ForDependents<KafkaConnector>(),
        ];

    internal override string AdoptionRisk => "its configuration is replaced";

    internal override bool NeedsValidation(Change change) =>
        change.Effects.Any(effect => effect is ConnectorEffect.CreateConnector or ConnectorEffect.ConfigureConnector)
        || UncheckedChanges.SetsSpec(change, "class", "config", "preservedConfig", "tasksMax");

    internal override RiskClass OverwriteRisk => RiskClass.SkippedRecords;

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Unbatched;

    public object? SelectView(Resource resource, ObservedState observed)
    {
        var connect = ((KafkaConnector)resource).ConnectKey;
        object? views = observed.Connectors.GetValueOrDefault(connect);
        if (views is not null)
        {
            var offsets = OffsetRequests.FindRecord((KafkaConnector)resource, observed);
            views = (views, offsets?.IsFinal, ConnectorRestarts.IsHandled(resource, observed));
        }

        // The ownership of a name is checked even without a view.
        return ServerPolicy.Of(connect, observed) is { HasOtherOwners: true } policy ? (policy, views) : views;
    }

    public Hold? FindHold(Resource resource, Holds holds) => ConnectorHolds.Find((KafkaConnector)resource, holds);

    IEnumerable<Finding> ITenantKind.CheckName(Resource resource, TenantGrant grant) =>
        ServiceTenants.CheckName(resource, "connectorName", grant);

    IEnumerable<Finding> ITenantKind.CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related) =>
        TenantConnectorRules.CheckReferences((KafkaConnector)resource, grant);

    IEnumerable<Resource> ITenantKind.FindWithSameName(Resource resource, IRelatedResources related) =>
        related.WithSameKey((KafkaConnector)resource, ConnectorFieldRules.ByConnectorName);

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        reason.Code
            is PreservedConfig.PreservedConfigMissing
                or PreservedConfig.PreservedConfigMasked
                or ServiceReasons.UndeclaredConfig
            ? !IsServerObserved(live, observed)
            : ExternalPlanning.MayStillBeBlocked(reason, live, IsServerObserved(live, observed));

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ParentOf(live) is { } parent && observed.Connectors.ContainsKey(parent);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        ConnectorRisks.Between((KafkaConnector)previous, (KafkaConnector)desired, context.Observed);

    internal override IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) =>
        ConnectorRenames
            .Rate((KafkaConnector)desired, context)
            .Concat(ConnectorRisks.OfNew((KafkaConnector)desired, context.Observed));

    internal override string? ExplainRiskyRemoval(KubeObject live, Revision revision, ObservedState observed) =>
        LiveRelatedResources.Read(live) is KafkaConnector old
            ? ConnectorRenames.ExplainRemoval(old, revision, observed)
            : null;

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) => ConnectorRenames.AwaitRemoval(change, deletions, observed);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        effect is ConnectorEffect.ConfigureConnector configure
            ? ConnectorRisks.Of(configure, (KafkaConnector)resource, context.Observed)
            : [];

    internal override object AssumeStatus(AssumedResource assumed) => new KafkaConnectorStatus { State = "RUNNING" };

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        UncheckedChanges.SetsSpec(change, "class", "offsets")
            ? ["the installed plugins and the earlier offset requests"]
            : [];

    protected override bool IsDeletionProtected(KafkaConnector resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaConnector resource,
        ObservedState observed
    ) => OffsetRequests.BlockReuse(ConnectorPlanning.Plan(difference, resource, observed), resource, observed);

    /// <summary>Returns what a worker deletes during the teardown, or that the connector stays.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaConnector resource, ObservedState observed) =>
        ServerPolicy.KeepsObjectOf(resource, observed)
            ? [new ExternalEffect.KeepConnector(resource.ConnectorName)]
            : [new ConnectorEffect.DeleteConnector(resource.ConnectorName, [.. resource.Spec.PreservedConfig ?? []])];
}
