using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Kinds.Users.Rules;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>The definition of <see cref="KafkaUser"/>, a principal with its credentials, ACLs and quotas.</summary>
public sealed class UserKind : ServerObjectKind<KafkaUser>, ILocallyPlannedKind, ITenantKind, IProfiledKind
{
    private UserKind()
        : base("kafkausers") { }

    public static UserKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gku"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        new("Authentication", "string", ".spec.authentication.type"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaUser>("clusterRef", KafkaCluster.KindName, user => user.Spec.ClusterRef)
            .OrKind(ExternalKafkaCluster.KindName)
            .InAnyNamespace();

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Safe, ProtectionRule.General, NeedsTeardown: true) { Destroys = DestructibleType.Credential };

    public override ImmutableArray<string> AllowedAnnotations { get; } = [MetadataKeys.Rotate];

    public override ImmutableArray<OperationType> Operations { get; } =
    [RotationOperation.Instance, UserOperations.Removal, UserOperations.History];

    internal override IEnumerable<Rule> Rules =>
        [
            .. UserNameRules.All,
            .. PrincipalRules.All,
            .. CredentialRules.All,
            .. RotationRules.All,
            .. UserDeletionRules.All,
            .. AclRules.All,
            .. GrantRules.All,
            .. QuotaRules.All,
            .. IneffectiveAclRules.All,
            .. TenantUserRules.All,
            .. UserPolicyRules.All,
            ExceptionRules.For<KafkaUser>(),
            ExternalClusterRules.Ownership<KafkaUser>("KU-32", "user"),
        ];

    internal override string AdoptionRisk => "its password and ACLs are replaced only after an approval";

    internal override RiskClass OverwriteRisk => RiskClass.AccessLoss;

    internal override bool IsLossFoundByWorker => true;

    internal override string? FindExemption(string result) =>
        CredentialRules.IsTypeChange(result) ? null : "the user's Secret already exists";

    /// <summary>Access that an edit removes must end, even if its new type of credential waits.</summary>
    internal override bool HasUrgentPart(Change change, KubeObject live) =>
        change.Desired is { } desired
        && FindUserWithChangedAcls(change) is not null
        && CredentialTypes.FindChange(live, desired) is not null;

    public object? SelectView(Resource resource, ObservedState observed)
    {
        var user = (KafkaUser)resource;
        if (UserPlanning.FindListing(user, observed) is not { Users: var users } listing)
            return null;
        var live = observed.Find(ResourceKinds.ObjectOf(user.Key));
        var rotation = RotationOperation.FindPending(user, live, observed);
        // The check for a lockout reads the other users too.
        if (ServerPolicy.Of(user.ClusterKey, observed) is { HasLimitedAccess: true } policy)
            return (policy, listing, rotation);
        var status = CredentialsStatus.Read(live);
        var views = RotationNames.AreUsedBy(user, status)
            ? RotationPlan.SelectViews(user, status, users)
            : users.GetValueOrDefault(user.UserName, UserView.None);
        return rotation is null ? views : (views, rotation);
    }

    public ClusterProfile? ProfileOf(Resource resource, IRelatedResources related) => null;

    public IReadOnlyList<RuleException>? ExceptionsOf(Resource resource) => ((KafkaUser)resource).Spec.Exceptions;

    IEnumerable<Finding> ITenantKind.CheckName(Resource resource, TenantGrant grant) =>
        TenantUserRules.CheckName((KafkaUser)resource, grant);

    IEnumerable<Finding> ITenantKind.CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related) =>
        TenantUserRules.CheckAcls((KafkaUser)resource, grant);

    IEnumerable<Resource> ITenantKind.FindWithSameName(Resource resource, IRelatedResources related) =>
        TenantUserRules.FindWithSameName((KafkaUser)resource, related);

    bool ITenantKind.HasGivenAccess(Resource resource) =>
        resource is KafkaUser { Status.UserName: not null } user && Revocations.HasAccess(user);

    internal override bool IsServerObserved(KubeObject live, ObservedState observed) =>
        ResourceJson.TryRead<KafkaUser>(live.Json) is { } user && UserPlanning.FindListing(user, observed) is not null;

    internal override bool MayStillCauseLoss(Change change, KubeObject live, ObservedState observed) =>
        change.Hazards.Any(hazard => CredentialRules.IsTypeChange(hazard.Result))
        || (LiveRelatedResources.Read(live) is KafkaUser user && UserTakeovers.Find(user, user.Status, observed).Any());

    internal override bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) =>
        ExternalPlanning.MayStillBeBlocked(reason, live, IsServerObserved(live, observed));

    internal override Change CheckInFullPlan(Change change, IReadOnlyList<Change> desired, ObservedState observed)
    {
        change = Revocations.Describe(KeptSettings.AddTo(change, observed, "quotas"), observed);
        return FindUserWithChangedAcls(change) is { } user
            ? SecurityPlanning.AwaitOpenAcls(change, user.ClusterKey, desired, observed)
            : change;
    }

    internal override string? ExplainRiskyRemoval(KubeObject live, Revision revision, ObservedState observed) =>
        LiveRelatedResources.Read(live) is KafkaUser user
            ? Revocations.ExplainMisplaced(user, revision, observed)
            : null;

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) => Revocations.BlockRemovalThatKeepsAccess(change, deletions, observed);

    /// <summary>A deletion counts only if the user has no credential, whose revocation must not wait.</summary>
    private static KafkaUser? FindUserWithChangedAcls(Change change)
    {
        if (change.Operation == ChangeOperation.Delete)
            return ResourceJson.TryRead<KafkaUser>(change.Manifest) is { Spec.Authentication: null } deleted
                ? deleted
                : null;
        return change.Deltas.Any(delta => delta.Path.StartsWith("spec.acls", StringComparison.Ordinal))
            ? change.Desired?.Value as KafkaUser
            : null;
    }

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        UserRisks
            .Between((KafkaUser)previous, (KafkaUser)desired, context)
            // Without a live resource, the previous version is one that hands the principal over.
            .Concat(context.FindLive(desired.Key) is null ? [] : UserTakeovers.Rate((KafkaUser)desired, context));

    internal override IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) =>
        UserRisks.OfNew((KafkaUser)desired, context);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        UserRisks.Of(effect, (KafkaUser)resource, context);

    internal override Resource? AsInServer(Resource resource, ObservedState observed) =>
        UserPlanning.AsInKafka((KafkaUser)resource, observed);

    internal override object AssumeStatus(AssumedResource assumed)
    {
        var user = (KafkaUser)assumed.Value;
        return new KafkaUserStatus
        {
            UserName = user.UserName,
            Secret = user.Spec.Authentication is null ? null : user.Metadata.Name,
            Rotation = user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate),
            Credentials = user.Spec.Authentication?.Rotation is null
                ? null
                : new CredentialsStatus { ActiveUserName = user.UserName },
        };
    }

    internal override KubeObject PredictStatus(KubeObject live, ObservedState before, ObservedState after) =>
        MovedListeners.AddTo(live, before, after);

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        (change.Desired?.Value ?? previous) is KafkaUser user && ServerPolicy.ForKindOf(user.ClusterKey).HasOtherOwners
            ? ["whether the change locks GitOpsKafka out of the external cluster"]
            : [];

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context) => UserFollowUps.List(context);

    protected override bool IsDeletionProtected(KafkaUser resource) => resource.Spec.DeletionProtection;

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaUser resource,
        ObservedState observed
    ) => UserTakeovers.Inherit(UserPlanning.Plan(difference, resource, observed), difference, resource);

    /// <summary>Returns what a worker revokes during the teardown, or that the user stays in Kafka.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaUser resource, ObservedState observed) =>
        [UserPlanning.PlanDeletion(resource, observed)];

    /// <summary>A new password replaces the old one, but a certificate keeps its access unless its name loses it.</summary>
    internal override bool IsRemovedBeforeRecreation(KubeObject live) => live.WasIssuedCertificate;
}
