using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.ExternalServices.Rules;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>What the definitions of external registries and Connect clusters share. See decision 0058.</summary>
public abstract class ExternalServiceKind<TService>(string plural)
    : ExternalServerKind<TService>(plural),
        IMultiTenantKind
    where TService : ExternalService
{
    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [new("Mode", "string", ".spec.mode"), new("URL", "string", ".spec.connection.url"), .. PrinterColumn.Common];

    internal override IEnumerable<Rule> Rules =>
        [
            .. HttpConnectionRules.For<TService>(service => service.Common.Connection),
            ExternalServiceRules.Prefixes<TService>(),
            ExternalModeRule.For<TService>("ES-04", service =>
                (service.Common.DeclaredMode, service.Common.Connection?.Url)
            ),
        ];

    internal override ImmutableArray<string> ReadOnlyReasons { get; } =
    [
        ExternalReasons.Observed,
        ExternalReasons.ObservedFailure,
        ServiceReasons.SchemaNotRegistered,
        ServiceReasons.ConnectorNotFound,
    ];

    /// <summary>Returns the namespaces of the tenants. <see cref="ServiceTenants"/> checks their prefixes.</summary>
    public IReadOnlyList<Tenant>? TenantsOf(Resource cluster) =>
        ((TService)cluster).Tenants?.Select(tenant => new Tenant { Namespaces = tenant?.Namespaces ?? [] }).ToList();

    public bool IsReservedUser(Resource cluster, string userName) => false;

    /// <summary>Returns whether the change alters where and what GitOpsKafka may write or delete.</summary>
    internal override bool MustPrecedeDependents(Change change, ObservedState observed) =>
        change.Desired?.Value is TService desired
        && observed.FindExternalService(change.Key) is { } live
        && PermissionsOf(desired.Common) != PermissionsOf(live.Common);

    private static (string, ManagementMode, bool, string) PermissionsOf(ExternalServiceSpec spec) =>
        (
            spec.Connection.Url,
            spec.Mode,
            spec.AllowDeletion,
            JsonSerializer.Serialize(spec.Ownership, ResourceJson.Options)
        );
}
