using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;

/// <summary>
/// Plans a user of an external cluster. It compares all ACLs of the user, but only the declared quotas. Until a worker
/// has applied the user once, it neither removes an ACL nor replaces a password, because clients may depend on them.
/// </summary>
internal static class ExternalUserPlanning
{
    private const int MaxListedAcls = 3;

    /// <summary>Returns everything that the plan reads besides the resource, or null if it was not observed.</summary>
    public static UserState? StateOf(KafkaUser user, ObservedState observed) =>
        observed.ViewsOf<UserListing>().GetValueOrDefault(user.ClusterKey) is { } listing
        && observed.FindExternalCluster(user.ClusterKey) is { } cluster
            ? new UserState(cluster, listing)
            : null;

    public static Change? Plan(ResourceDifference difference, KafkaUser user, ObservedState observed)
    {
        if (StateOf(user, observed) is not var (cluster, listing))
            return ExternalPlanning.PlanUnobserved(difference);

        var planning = new ExternalPlanning(difference, cluster);
        var exclusion = UserPlanning.CheckRename(difference, user)
            ?? CheckOwnership(cluster, user)
            ?? ProviderLimits.CheckUser(cluster.Spec.Provider, user);
        if (exclusion is not null)
            return planning.Exclude(exclusion);
        return FindFailure(difference, user, listing) is { } failure
            ? planning.Plan(Comparison.Empty with { Unreadable = failure })
            : planning.Plan(Compare(difference, user, cluster, listing));
    }

    /// <summary>Returns the effect that says what is removed from Kafka, or that the user stays there.</summary>
    public static IEnumerable<Effect> PlanDeletion(KafkaUser user, ObservedState observed)
    {
        if (observed.FindExternalCluster(user.ClusterKey)?.MayDeleteUser(user) != true)
            return [new ExternalEffect.KeepUser(user.UserName)];

        // All ACLs are removed, but only the declared quotas and a managed password.
        var view = StateOf(user, observed)?.Listing is { AclsFailure: null } listing
            ? listing.ViewOf(user.UserName)
            : null;
        return
        [
            UserPlanning.PlanRevocation(user, view) with
            {
                HasPassword = user.Status?.Secret is not null,
                Quotas = UserPlanning.ToLimits(user.Spec.Quotas),
            },
        ];
    }

    public static BlockReason? CheckOwnership(ExternalKafkaCluster cluster, KafkaUser user) =>
        cluster.OwnsUser(user.UserName)
            ? null
            : new BlockReason(
                ExternalReasons.NotOwned,
                $"user {Print.Value(user.UserName)} matches no prefix in spec.ownership.userPrefixes of "
                    + $"{user.ClusterKey}; add a prefix there, or remove this resource"
            );

    /// <summary>Returns the rejected read that the plan needs. A user without a password needs no SCRAM API.</summary>
    private static IRequestFailure? FindFailure(ResourceDifference difference, KafkaUser user, UserListing listing)
    {
        var hasPassword = user.Spec.Authentication is not null || IsPasswordManaged(difference);
        return listing.FindFailure(hasPassword, needsQuotas: user.Spec.Quotas is not null);
    }

    private static Comparison Compare(
        ResourceDifference difference,
        KafkaUser user,
        ExternalKafkaCluster cluster,
        UserListing listing
    )
    {
        var view = listing.ViewOf(user.UserName);
        var rotation = user.Spec.Authentication is null ? null : UserPlanning.PendingRotationRequest(difference, user);
        Effect?[] planned =
        [
            PlanPassword(difference, user, view, isRotating: rotation is not null),
            PlanAcls(user, view),
            PlanQuotas(user, view),
        ];
        ImmutableArray<Effect> effects = [.. planned.OfType<Effect>()];
        var isComparable = difference.IsManifestApplied && !difference.HasUnfinishedWork;
        var deltas = effects.Select(effect => DeltaOf(effect, user, view)).OfType<FieldDelta>();
        return new Comparison(effects, isComparable ? [.. deltas] : [])
        {
            Rotation = rotation,
            Block = LockoutGuard.Check(cluster, listing, user, effects)
                ?? CheckExistingPassword(difference, user, view, isRotating: rotation is not null)
                ?? CheckUndeclaredAcls(difference, cluster, effects),
        };
    }

    private static Effect? PlanPassword(ResourceDifference difference, KafkaUser user, UserView view, bool isRotating)
    {
        var isManaged = IsPasswordManaged(difference);
        if (user.Spec.Authentication is not { } authentication)
            return isManaged && view.Iterations is not null ? new UserEffect.TakePassword(user.UserName) : null;

        if (isRotating || view.Iterations is null || view.Iterations != (authentication.Iterations ?? view.Iterations))
            return new UserEffect.GiveCredential(user.UserName, authentication.Type);
        return isManaged ? null : new ExternalEffect.AdoptPassword(user.UserName);
    }

    private static UserEffect.AlterAcls? PlanAcls(KafkaUser user, UserView view)
    {
        var desired = AclBinding.Of(user).ToImmutableHashSet();
        return desired.SetEquals(view.Acls)
            ? null
            : new UserEffect.AlterAcls(
                user.UserName,
                UserPlanning.Sorted(desired.Except(view.Acls)),
                UserPlanning.Sorted(view.Acls.Except(desired))
            );
    }

    private static UserEffect.SetQuotas? PlanQuotas(KafkaUser user, UserView view)
    {
        var declared = UserPlanning.ToLimits(user.Spec.Quotas);
        var merged = view.Quotas with
        {
            ProducerByteRate = declared.ProducerByteRate ?? view.Quotas.ProducerByteRate,
            ConsumerByteRate = declared.ConsumerByteRate ?? view.Quotas.ConsumerByteRate,
            RequestPercentage = declared.RequestPercentage ?? view.Quotas.RequestPercentage,
            ControllerMutationRate = declared.ControllerMutationRate ?? view.Quotas.ControllerMutationRate,
        };
        return merged == view.Quotas ? null : new UserEffect.SetQuotas(user.UserName, merged);
    }

    private static BlockReason? CheckExistingPassword(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        bool isRotating
    ) =>
        user.Spec.Authentication is { Password: null }
        && view.Iterations is not null
        && !IsPasswordManaged(difference)
        && !isRotating
            ? new BlockReason(
                ExternalReasons.PasswordExists,
                $"user {user.UserName} already has a password, and a generated one would lock out its clients; set "
                    + "spec.authentication.password to the existing password, remove spec.authentication, or request "
                    + $"a new password with the annotation {MetadataKeys.Rotate}"
            )
            : null;

    private static BlockReason? CheckUndeclaredAcls(
        ResourceDifference difference,
        ExternalKafkaCluster cluster,
        ImmutableArray<Effect> effects
    )
    {
        var isAdopted = UserPlanning.StatusField(difference, "userName") is not null;
        if (
            isAdopted
            || cluster.Spec.AllowDeletion
            || effects.OfType<UserEffect.AlterAcls>().SingleOrDefault() is not { Removed.IsEmpty: false } alter
        )
            return null;

        var examples = string.Join("; ", alter.Removed.Take(MaxListedAcls));
        return new BlockReason(
            ExternalReasons.UndeclaredAcls,
            $"user {alter.User} already has {Print.Count(alter.Removed.Length, "ACL")} that the manifest omits "
                + $"({examples}{(alter.Removed.Length > MaxListedAcls ? "; …" : "")}); "
                + "add them to spec.acls, or remove them in Kafka"
        );
    }

    private static bool IsPasswordManaged(ResourceDifference difference) =>
        UserPlanning.StatusField(difference, "secret") is not null;

    /// <summary>Returns the drift that an effect corrects. A rotation and a missing Secret are not drift.</summary>
    private static FieldDelta? DeltaOf(Effect effect, KafkaUser user, UserView view)
    {
        var iterations = user.Spec.Authentication is { } authentication
            ? authentication.Iterations ?? view.Iterations ?? UserAuthentication.DefaultIterations
            : (int?)null;
        return effect switch
        {
            UserEffect.GiveCredential or UserEffect.TakePassword when iterations != view.Iterations => new FieldDelta(
                UserView.IterationsPath,
                ToJson(view.Iterations),
                ToJson(iterations)
            ),
            UserEffect.AlterAcls alter => new FieldDelta(
                "kafka.acls",
                ToJson(alter.Removed.Select(acl => acl.ToString())),
                ToJson(alter.Added.Select(acl => acl.ToString()))
            ),
            UserEffect.SetQuotas set => new FieldDelta(
                "kafka.quotas",
                ToJson(view.Quotas.ToString()),
                ToJson(set.Limits.ToString())
            ),
            _ => null,
        };
    }

    private static JsonElement? ToJson<T>(T value) => value is null ? null : JsonSerializer.SerializeToElement(value);

    internal sealed record UserState(ExternalKafkaCluster Cluster, UserListing Listing);
}
