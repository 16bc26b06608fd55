using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters;

/// <summary>The definition of <see cref="ExternalKafkaCluster"/>. See decision 0058.</summary>
public sealed class ExternalClusterKind : KindDefinition<ExternalKafkaCluster>, IMultiTenantKind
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
            .. KafkaConnectionRules.For<ExternalKafkaCluster>(cluster => cluster.Spec.Connection),
            .. ExternalClusterRules.All,
        ];

    internal override ImmutableArray<string> ReadOnlyReasons { get; } =
    [ExternalReasons.Observed, ExternalReasons.TopicNotFound];

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Short;

    public IReadOnlyList<Tenant>? TenantsOf(Resource cluster) => ((ExternalKafkaCluster)cluster).Spec.Tenants;

    public bool IsReservedUser(Resource cluster, string userName) =>
        ((ExternalKafkaCluster)cluster).IsOwnUser(userName);

    /// <summary>Returns true, because the plan of the cluster itself uses no server.</summary>
    internal override bool IsServerObserved(KubeObject live, ObservedState observed) => true;

    /// <summary>Returns whether the change alters which cluster is used, or what may be written to it.</summary>
    internal override bool MustPrecedeDependents(Change change, ObservedState observed) =>
        change.Desired?.Value is ExternalKafkaCluster desired
        && observed.FindExternalCluster(change.Key) is { } live
        && PermissionsOf(desired.Spec) != PermissionsOf(live.Spec);

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) =>
        ServerPolicy.Of(change.Key, observed).AllowsDeletion
            ? DependentDeletions.BlockIfPending(change, deletions, observed)
            : change;

    protected override bool IsDeletionProtected(ExternalKafkaCluster resource) => false;

    private protected override Change? Plan(
        ResourceDifference difference,
        ExternalKafkaCluster resource,
        ObservedState observed
    ) =>
        difference.MustApply || ApplyRejection.IsReported(difference.Live)
            ? difference.ToChange([], ExternalDifferences.None, null)
            : null;

    /// <summary>Returns no effects, because the cluster and its contents are kept.</summary>
    protected override IEnumerable<Effect> PlanDeletion(ExternalKafkaCluster resource, ObservedState observed) => [];

    protected override string? GuardedNameOf(ExternalKafkaCluster resource) => null;

    private static string PermissionsOf(ExternalKafkaClusterSpec spec) =>
        JsonSerializer.Serialize(
            new
            {
                spec.Mode,
                spec.AllowDeletion,
                spec.Ownership,
                spec.Connection.BootstrapServers,
                spec.ClusterId,
                spec.Principal,
                spec.LockoutCheck,
            },
            ResourceJson.Options
        );
}
