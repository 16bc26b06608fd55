using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>The definition of <see cref="ExternalKafkaCluster"/>. See decision 0058.</summary>
public sealed class ExternalClusterKind : ExternalServerKind<ExternalKafkaCluster>, IMultiTenantKind, IPolicyOwnerKind
{
    private ExternalClusterKind()
        : base("externalkafkaclusters") { }

    public static ExternalClusterKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkek"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Mode", "string", ".spec.mode"),
        new("Cluster ID", "string", ".status.clusterId"),
        new("Brokers", "integer", ".status.brokers"),
        .. PrinterColumn.Common,
    ];

    internal override IEnumerable<Rule> Rules =>
        [
            .. KafkaConnectionRules.For<ExternalKafkaCluster>(cluster => cluster.Spec.Connection),
            .. ExternalClusterRules.All,
            ClientQuotaChecks.For<ExternalKafkaCluster>("EK-11"),
            ExternalModeRule.For<ExternalKafkaCluster>("EK-12", cluster =>
                (cluster.Spec.DeclaredMode, cluster.Spec.Connection?.BootstrapServers)
            ),
        ];

    public override ImmutableArray<string> WorkerAnnotations => MetadataKeys.FormerClusterRecords;

    public override ImmutableArray<string> AllowedAnnotations => MetadataKeys.FormerClusterRecords;

    public override ImmutableArray<string> StatusRecords { get; } = [ManagedQuotas.Field];

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context) =>
        ClusterFollowUps.OfCanary(context);

    internal override ImmutableArray<string> ReadOnlyReasons { get; } =
    [ExternalReasons.Observed, ExternalReasons.TopicNotFound];

    public IReadOnlyList<Policy>? PoliciesOf(Resource owner) => ((ExternalKafkaCluster)owner).Spec.Policies;

    public object PolicyInputsOf(Resource owner)
    {
        var spec = ((ExternalKafkaCluster)owner).Spec;
        return new
        {
            spec.Policies,
            spec.Tenants,
            spec.Quotas,
        };
    }

    public IReadOnlyList<Tenant>? TenantsOf(Resource cluster) => ((ExternalKafkaCluster)cluster).Spec.Tenants;

    public bool IsReservedUser(Resource cluster, string userName) =>
        ((ExternalKafkaCluster)cluster).IsOwnUser(userName);

    /// <summary>Returns whether the change alters which cluster is used, or what may be written to it.</summary>
    internal override bool MustPrecedeDependents(Change change, ObservedState observed) =>
        change.Desired?.Value is ExternalKafkaCluster desired
        && observed.FindExternalCluster(change.Key) is { } live
        && PermissionsOf(desired.Spec) != PermissionsOf(live.Spec);

    private static string PermissionsOf(ExternalKafkaClusterSpec spec) =>
        JsonSerializer.Serialize(
            new
            {
                spec.Mode,
                spec.AllowDeletion,
                spec.Ownership,
                spec.Connection.BootstrapServers,
                spec.ClusterId,
                spec.Provider,
                spec.Principal,
                spec.LockoutCheck,
            },
            ResourceJson.Options
        );

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        QuotaRisks
            .Between(WrittenQuotasOf(previous), WrittenQuotasOf(desired))
            .Concat(
                ThrowawayClusters.Rate(
                    ((ExternalKafkaCluster)previous).Spec.AllowDataLoss == true,
                    ((ExternalKafkaCluster)desired).Spec.AllowDataLoss == true
                )
            );

    internal override IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) =>
        QuotaRisks
            .Between(null, WrittenQuotasOf(desired))
            .Concat(
                ThrowawayClusters.Rate(allowedLoss: false, ((ExternalKafkaCluster)desired).Spec.AllowDataLoss == true)
            );

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        QuotaRisks.Of(effect);

    internal override bool DeclaresServerState(Resource resource) =>
        ((ExternalKafkaCluster)resource).Spec.Quotas is { Count: > 0 };

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        QuotaPlanning.IsObserved(live, observed);

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        reason.Code == ExternalReasons.NotOwned && !IsServerObserved(live, observed);

    internal override object? AssumeStatus(AssumedResource assumed) =>
        ServerPolicy.Of(assumed.Value).IsReadOnly
            ? null
            : new { Quotas = ManagedQuotas.AssumeConfirmed((ExternalKafkaCluster)assumed.Value) };

    private protected override Change? Plan(
        ResourceDifference difference,
        ExternalKafkaCluster resource,
        ObservedState observed
    ) => ExternalQuotas.Plan(difference, resource, observed) ?? base.Plan(difference, resource, observed);

    private static IReadOnlyList<ClientQuota>? WrittenQuotasOf(Resource cluster) =>
        ServerPolicy.Of(cluster).IsReadOnly ? null : ((ExternalKafkaCluster)cluster).Spec.Quotas;
}
