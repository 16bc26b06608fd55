using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Kinds.ExternalServices.Rules;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

/// <summary>What the definitions of external registries and Connect clusters share. See decision 0060.</summary>
public abstract class ExternalServiceKind<TService>(string plural) : KindDefinition<TService>(plural), IMultiTenantKind
    where TService : ExternalService
{
    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [new("Mode", "string", ".spec.mode"), new("URL", "string", ".spec.connection.url"), .. PrinterColumn.Common];

    public override ReferenceField? Parent => null;

    public override ImmutableArray<ReferenceField> OtherReferences => [];

    public override ScalePaths? Scale => null;

    public override KindCategory Category => KindCategory.ServerObject;

    public override DeletionPolicy Deletion { get; } = new(RiskClass.Safe, ProtectionRule.None, NeedsTeardown: false);

    public override ImmutableArray<ResourceType> GeneratedTypes => [];

    public override ImmutableArray<ResourceType> WatchedTypes => [];

    public override ImmutableArray<string> AllowedAnnotations => [];

    internal override IEnumerable<Rule> Rules =>
        [
            .. HttpConnectionRules.For<TService>(service => service.Common.Connection),
            ExternalServiceRules.Prefixes<TService>(),
        ];

    internal override ImmutableArray<string> ReadOnlyReasons { get; } =
    [
        ExternalReasons.Observed,
        ExternalReasons.ObservedFailure,
        ServiceReasons.SchemaNotRegistered,
        ServiceReasons.ConnectorNotFound,
    ];

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Short;

    /// <summary>Returns the namespaces of the tenants. <see cref="ServiceTenants"/> checks their prefixes.</summary>
    public IReadOnlyList<Tenant>? TenantsOf(Resource cluster) =>
        ((TService)cluster).Tenants?.Select(tenant => new Tenant { Namespaces = tenant?.Namespaces ?? [] }).ToList();

    public bool IsReservedUser(Resource cluster, string userName) => false;

    /// <summary>Returns true, because the plan of the resource itself uses no server.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    /// <summary>Returns whether the change alters where and what GitOpsKafka may write or delete.</summary>
    internal override bool MustPrecedeDependents(Change change, ObservedState observed) =>
        change.Desired?.Value is TService desired
        && observed.FindExternalService(change.Key) is { } live
        && PermissionsOf(desired.Common) != PermissionsOf(live.Common);

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) =>
        ServerPolicy.Of(change.Key, observed).AllowsDeletion
            ? DependentDeletions.BlockIfPending(change, deletions, observed)
            : change;

    protected override bool IsDeletionProtected(TService resource) => false;

    private protected override Change? Plan(ResourceDifference difference, TService resource, ObservedState observed) =>
        difference.MustApply || ApplyRejection.IsReported(difference.Live)
            ? difference.ToChange([], ExternalDifferences.None, null)
            : null;

    /// <summary>Returns no effects, because the server and its contents are kept.</summary>
    protected override IEnumerable<Effect> PlanDeletion(TService resource, ObservedState observed) => [];

    protected override string? GuardedNameOf(TService resource) => null;

    private static (string, ManagementMode, bool, string) PermissionsOf(ExternalServiceSpec spec) =>
        (
            spec.Connection.Url,
            spec.Mode,
            spec.AllowDeletion,
            JsonSerializer.Serialize(spec.Ownership, ResourceJson.Options)
        );
}
