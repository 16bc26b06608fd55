using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.ExternalServices.Rules;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas.Rules;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>The definition of <see cref="Schema"/>, a subject in a schema registry.</summary>
public sealed class SchemaKind
    : ServerObjectKind<Schema>,
        ILocallyPlannedKind,
        IHeldKind,
        ITenantKind,
        IProfiledKind,
        ISchemaIdKind
{
    private SchemaKind()
        : base("schemas") { }

    public static SchemaKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gks"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Registry", "string", ".spec.schemaRegistryRef.name"),
        new("Type", "string", ".spec.type"),
        new("Version", "integer", ".status.version"),
        new("Id", "integer", ".status.id"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<Schema>("schemaRegistryRef", SchemaRegistry.KindName, schema => schema.Spec.SchemaRegistryRef)
            .OrKind(ExternalSchemaRegistry.KindName)
            .InAnyNamespace();

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Safe, ProtectionRule.General, NeedsTeardown: false)
        {
            ServerObject = "subject in the registry",
            Destroys = DestructibleType.Subject,
        };

    public bool StaysReadyWhileHeld => true;

    internal override IEnumerable<Rule> Rules =>
        [
            .. CompatibilityRules.All,
            .. SchemaTextRules.All,
            .. SchemaReferenceRules.All,
            .. SubjectRules.All,
            .. SchemaSourceRules.All,
            .. ExternalServiceRules.ForDependents<Schema>(),
            SchemaPlanning.ModeRule,
            SchemaPolicyRules.Compatibility,
            ExceptionRules.For<Schema>(),
        ];

    internal override bool NeedsValidation(Change change) =>
        change.Effects.Any(effect => effect is SchemaEffect.RegisterSchema or SchemaEffect.DeleteSubject)
        || UncheckedChanges.SetsSpec(change, "schema", "type", "references");

    internal override RiskClass OverwriteRisk => RiskClass.Availability;

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Unbatched;

    public object? SelectView(Resource resource, ObservedState observed)
    {
        var schema = (Schema)resource;
        return SubjectState.Of(schema, observed) is { } state
            ? (state, string.Join(',', schema.Resolve(observed).Spec.References.Select(reference => reference.Version)))
            : null;
    }

    /// <summary>Holds a registration, which could take an ID that the restored schemas use.</summary>
    public Hold? FindHold(Resource resource, Holds holds) =>
        ParentOf(resource) is { } parent && holds.Find(parent) is SchemaRegistry registry
            ? RegistryKind.Instance.FindHoldOnTopic(registry, holds)
            : null;

    public ClusterProfile? ProfileOf(Resource resource, IRelatedResources related) => null;

    public IReadOnlyList<RuleException>? ExceptionsOf(Resource resource) => ((Schema)resource).Spec.Exceptions;

    IEnumerable<Finding> ITenantKind.CheckName(Resource resource, TenantGrant grant) =>
        ServiceTenants.CheckName(resource, "subject", grant);

    IEnumerable<Finding> ITenantKind.CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related) => [];

    IEnumerable<Resource> ITenantKind.FindWithSameName(Resource resource, IRelatedResources related) =>
        related.WithSameKey((Schema)resource, SubjectRules.BySubjectName);

    IReadOnlyList<HighestSchemaId>? ISchemaIdKind.RetainIds(KubeObject registry, ObservedState observed) =>
        RecordedIds.Retain(registry, observed);

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        LiveRelatedResources.Read(live) is Schema schema && SubjectState.Of(schema, observed) is { IsObserved: true };

    internal override Change CheckInFullPlan(Change change, IReadOnlyList<Change> desired, ObservedState observed) =>
        ReferencedVersions.Order(change, desired, observed);

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        var schema = (Schema)context.Resource;
        if (context.IsDeleted || context.Effects.OfType<SchemaEffect.RegisterSchema>().Any())
            yield break;

        var changes = context.Planning.ActiveIn(schema.RegistryKey).Select(context.Planning.ChangeOf).OfType<Change>();
        // The registry may have been asked only about the schema of the resource that this one replaces.
        if (context is { IsApplied: true, Live: null } && IsServerObserved(context.Manifest, context.Observed))
            yield return context.Create(
                FollowUpAction.Request,
                $"register the schema of subject {schema.SubjectName} if it is new"
            );
        else if (ReferencedVersions.FindChanged(schema, changes, context.Observed) is { } followed)
            yield return context.Create(
                FollowUpAction.Request,
                $"register the schema of subject {schema.SubjectName} with the changed schema of subject {followed}"
            );
    }

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        reason.Code == SchemaIdPlanning.SchemaIdsLost
            ? !IsServerObserved(live, observed)
            : ServerPolicy.ForKindOf(ParentOf(live)).BacksOffRejections
                && ExternalPlanning.MayStillBeBlocked(reason, live, IsServerObserved(live, observed));

    internal override ManifestNode.Map? InlineFiles(
        ManifestNode.Map manifest,
        SchemaFileResolver resolve,
        ManifestErrorList errors
    ) => SchemaFiles.Inline(manifest, resolve, errors);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        CompatibilityRisks.Between(((Schema)previous).Spec.Compatibility, ((Schema)desired).Spec.Compatibility);

    internal override object AssumeStatus(AssumedResource assumed) =>
        new SchemaStatus
        {
            Id = 1,
            Version = 1,
            References = ReferencedVersions
                .ToStatus((Schema)assumed.Value)
                ?.Select(reference => reference with { Version = reference.Version ?? 1 })
                .ToList(),
        };

    protected override bool IsDeletionProtected(Schema resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(ResourceDifference difference, Schema resource, ObservedState observed) =>
        SchemaPlanning.Plan(difference, resource.Resolve(observed), observed);

    /// <summary>Deletes the subject, unless the registry reports that it does not exist.</summary>
    protected override IEnumerable<Effect> PlanDeletion(Schema resource, ObservedState observed)
    {
        var registry = observed.Registries.GetValueOrDefault(resource.RegistryKey);
        if (ServerPolicy.KeepsObjectOf(resource, observed))
            yield return new ExternalEffect.KeepSubject(resource.SubjectName);
        else if (registry is null || registry.Subjects.ContainsKey(resource.SubjectName))
            yield return new SchemaEffect.DeleteSubject(resource.SubjectName);
    }
}
