using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Rules;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>The definition of <see cref="KafkaCluster"/>, the brokers and controllers of one Kafka cluster.</summary>
public sealed class ClusterKind
    : KindDefinition<KafkaCluster>,
        IWorkloadKind,
        IProfiledKind,
        IRevertibleKind,
        IPreviewedKind,
        IMultiTenantKind,
        IPolicyOwnerKind
{
    private ClusterKind()
        : base("kafkaclusters") { }

    public static ClusterKind Instance { get; } = new();

    /// <summary>The fields of a cluster or an external one from which its addresses and CAs follow.</summary>
    internal static string[] FieldsForClients =>
        ["listeners", "internalTls", "authorization", "brokers", "brokerPools", "retiredBrokers", "connection"];

    public override ImmutableArray<string> ShortNames { get; } = ["gkc"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Version", "string", ".spec.version"),
        new("Brokers", "integer", ".status.desiredBrokers"),
        new("Ready brokers", "integer", ".status.readyBrokers"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent => null;

    public override ScalePaths? Scale { get; } = new(".spec.brokers.replicas", ".status.replicas", ".status.selector");

    public override KindCategory Category => KindCategory.Workload;

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.DataLoss, ProtectionRule.General, NeedsTeardown: true)
        {
            Destroys = DestructibleType.Volume,
            DeletesGeneratedSecrets = true,
            RetainsAccess = live =>
                ResourceJson.TryRead<KafkaCluster>(live.Json) is { } cluster
                && NodeGroup.Voters(cluster).Role.Storage is { ReclaimPolicy: ReclaimPolicy.Retain },
            FindDisposableClaims = (live, observed) =>
                from volume in RetainedVolumes.PoliciesOf(live, observed)
                where volume.Policy == ReclaimPolicy.Delete
                select volume.Claim,
            PlansUnmanagedDeletion = true,
        };

    internal override Change RefinePreview(Change change, Plan plan, ObservedState observed) =>
        PartitionMovePlanning.WithTopicsOf(plan, change);

    public override ImmutableArray<ResourceType> GeneratedTypes => ClusterRenderer.Types;

    public override ImmutableArray<ResourceType> WatchedTypes => ClusterRenderer.ObservedTypes;

    public override ImmutableArray<string> WorkerAnnotations { get; } =
    [MetadataKeys.Security, .. MetadataKeys.FormerClusterRecords];

    public override ImmutableArray<string> StatusRecords { get; } =
    [
        PendingSettings.Field,
        SettingFiles.RejectedField,
        UnschedulablePod.Field,
        OfflineVolume.Field,
        ScalingRecord.Field,
        ManagedQuotas.Field,
        HostAddresses.Field,
        PodLogLevels.PendingField,
    ];

    public override ImmutableArray<OperationType> Operations { get; } =
    [.. ClusterRequest.All, FinalizationOperation.Instance, CaRotationOperation.Instance, PodRestartOperation.Instance];

    /// <summary>The annotations that record progress, request an operation or name a CA.</summary>
    public override ImmutableArray<string> AllowedAnnotations { get; } =
    [
        .. MetadataKeys.FormerClusterRecords,
        MetadataKeys.Security,
        ClusterRequest.Rebalance.Annotation,
        ClusterRequest.Replace.Annotation,
        RotationRequests.Annotation,
        ClusterCertificates.ClusterSecretAnnotation,
        ClusterCertificates.ClientsSecretAnnotation,
        MetadataKeys.Paused,
        MetadataKeys.Hold,
    ];

    public override ImmutableArray<string> SpecAnnotations { get; } =
    [ClusterCertificates.ClusterSecretAnnotation, ClusterCertificates.ClientsSecretAnnotation];

    public override string Noun => "cluster";

    internal override IEnumerable<Rule> Rules =>
        [
            .. ClusterAnnotationRules.All,
            ExceptionRules.For<KafkaCluster>(),
            DeprecationRules.For<KafkaCluster>(
                SettingScope.Broker,
                (cluster, _) => cluster.UpgradableVersion(),
                cluster => cluster.Spec.Config.Keys
            ),
            .. ExplicitChoiceRules.All,
            .. QuorumRules.All,
            .. PoolRules.All,
            .. GrowthRules.All,
            .. ReplicationRules.All,
            .. VersionRules.All,
            .. ImageRules.All,
            .. MinimumSizeRules.All,
            .. VolumeRules.All,
            .. StorageRules.All,
            .. MetadataVolumeRules.All,
            .. SettingRules.All,
            .. RiskRules.All,
            .. MemoryRules.All,
            .. LoggingRules.All,
            .. PluginRules.All,
            ClientQuotaChecks.For<KafkaCluster>("KC-176"),
            .. ListenerRules.All,
            .. NetworkPolicyPeerRules.All,
            .. ExternalAccessRules.All,
            .. ExternalServiceRules.All,
            .. AddressRules.All,
            .. BrokerAccessRules.All,
            .. RackRules.All,
            .. AuthorizationRules.All,
            .. SharedCaRules.All,
            .. ProductionSecurityRules.All,
            .. OAuthListenerRules.All,
            .. CustomListenerRules.All,
            .. TenantIsolationRules.All,
            .. NodeTemplateRules.All,
            .. ZooKeeperRules.All,
            .. MigrationRules.All,
            .. RollingRestartRules.All,
            .. UpgradeWaveRules.All,
            .. MonitoringRules.All,
        ];

    /// <summary>False, because a cluster that violates the rules may not be renderable.</summary>
    internal override bool CanPlanInvalid => false;

    internal override bool IsPlannedWithinNamespace => true;

    public IReadOnlyList<Policy>? PoliciesOf(Resource owner) => ((KafkaCluster)owner).Spec.Policies;

    public object PolicyInputsOf(Resource owner)
    {
        var spec = ((KafkaCluster)owner).Spec;
        return new
        {
            spec.Policies,
            spec.Tenants,
            spec.Quotas,
            spec.Version,
            spec.Config,
            spec.TieredStorage,
        };
    }

    public IReadOnlyList<Tenant>? TenantsOf(Resource cluster) => ((KafkaCluster)cluster).Spec.Tenants;

    public bool IsReservedUser(Resource cluster, string userName) =>
        Principals.IsReserved(userName)
        || ((KafkaCluster)cluster).Spec.Authorization?.SuperUsers?.Contains(userName, StringComparer.Ordinal) == true;

    internal override TimeSpan? AllowedWaitOf(KubeObject live)
    {
        if (ClusterGateFacts.AreRestartsPaused(live) || ClusterGateFacts.HeldPodsOf(live).Length > 0)
            return null;
        if (LiveRelatedResources.Read(live) is not KafkaCluster { Spec: var spec, Status: var status })
            return TimeSpan.Zero;
        // Every maintenance window opens at least once a week.
        var window = spec.Rolling.Windows.Count > 0 ? TimeSpan.FromDays(7) : TimeSpan.Zero;
        var soak = DurationText.TryParse(spec.Upgrade.Soak) ?? TimeSpan.Zero;
        if (status?.Migration is not null)
            soak += DurationText.TryParse(spec.Upgrade.MigrationSoak) ?? TimeSpan.Zero;
        return window + soak + (DurationText.TryParse(spec.Rolling.DeadlinePerNode) ?? TimeSpan.Zero);
    }

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Rollout;

    public PodGroup[] PodGroupsOf(Resource resource) =>
        Array.ConvertAll(NodeGroup.Of((KafkaCluster)resource), nodes => new PodGroup(
            nodes.Path,
            nodes.Role.Resources,
            nodes.Role.Template
        )
        {
            Jvm = nodes.Role.Jvm,
        });

    public DriftDetection? DriftDetectionOf(Resource resource) => ((KafkaCluster)resource).Spec.DriftDetection;

    /// <summary>Returns false for combined nodes, because their number can change the quorum.</summary>
    public bool IsExternallyScalable(Resource resource) =>
        ((KafkaCluster)resource).Spec is not { Controllers: null, Zookeeper: null };

    /// <summary>A return to the default would move data, and could delete volumes.</summary>
    public bool KeepsOmittedReplicas => true;

    public Resource WithReplicas(Resource resource, int replicas)
    {
        var cluster = (KafkaCluster)resource;
        return cluster with
        {
            Spec = cluster.Spec with { Brokers = cluster.Spec.Brokers with { Replicas = replicas } },
        };
    }

    public ClusterProfile? ProfileOf(Resource resource, IRelatedResources related) =>
        ((KafkaCluster)resource).Spec.Profile;

    public IReadOnlyList<RuleException>? ExceptionsOf(Resource resource) => ((KafkaCluster)resource).Spec.Exceptions;

    public Resource WithSpecOf(Resource live, Resource other) =>
        (KafkaCluster)live with
        {
            Spec = ((KafkaCluster)other).Spec,
        };

    internal override bool Recognizes(string resourceName, KubeObject live) =>
        SecretOwnership.HasOnlyGeneratedCa(resourceName, live);

    public ImmutableArray<Effect> PreviewUpdate(KubeObject live, KubeObject updated, ObservedState observed) =>
        UpdateForecast.Of(live, updated, observed);

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        observed.Settings.ContainsKey(ResourceKinds.ResourceOf(live.Key)) && RuntimePlan.IsObserved(live, observed);

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        reason.Code == FinalizePlanning.NotApproved
        && (
            FinalizePlanning.IsAwaitingApproval(live)
            || MigrationPlanning.IsAwaitingApproval(live)
            || SecurityPlanning.IsAwaitingApproval(live, observed)
        );

    internal override Change CheckInFullPlan(Change change, IReadOnlyList<Change> desired, ObservedState observed) =>
        SecurityPlanning.AwaitUsers(UpgradeWaves.Apply(change, observed), desired, observed);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        ClusterRisks.Between((KafkaCluster)previous, (KafkaCluster)desired);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        effect switch
        {
            ClusterEffect.Reconfigure reconfigure => ClusterRisks.Of(reconfigure, (KafkaCluster)resource, context),
            Effect.ApplyObject write => ClusterRisks.Of(write, (KafkaCluster)resource, context),
            _ => QuotaRisks.Of(effect),
        };

    internal override string? FindExemption(string result) =>
        ClusterLosses.DependsOnTopics(result) ? "no topic with records is affected" : null;

    internal override object AssumeStatus(AssumedResource assumed) =>
        AssumedCluster.StatusOf((KafkaCluster)assumed.Value, assumed.Uid);

    internal override IEnumerable<KubeObject> AssumeAnnotations(Resource resource, ObservedState assumed) =>
        AssumedCluster.AdvertiseAddresses((KafkaCluster)resource, assumed);

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        previous is KafkaCluster before && change.Desired?.Value is KafkaCluster after
            ? AssumedCluster.FindLiveFacts(change, before, after)
            : [];

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context) =>
        new ClusterFollowUps(context).List();

    protected override bool IsDeletionProtected(KafkaCluster resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaCluster resource,
        ObservedState observed
    ) => ClusterPlanning.Plan(difference, resource, observed);

    /// <summary>Returns no effects, because the <see cref="Teardown"/> stops the nodes.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaCluster resource, ObservedState observed) => [];
}
