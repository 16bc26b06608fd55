using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Plans one user: the KafkaUser resource and, if Kafka responded, the user in Kafka.</summary>
internal static class UserPlanning
{
    /// <summary>
    /// The reason of the blocked change while the user's name in Kafka differs from the desired name.
    /// </summary>
    internal const string NameChange = nameof(NameChange);

    /// <summary>Returns the users of the user's cluster, or null if they were not observed.</summary>
    public static UserListing? FindListing(KafkaUser user, ObservedState observed)
    {
        if (!ServerPolicy.Of(user.ClusterKey, observed).IsKnown)
            return null;
        return observed.Users.TryGetValue(user.ClusterKey, out var users)
            ? new UserListing(users)
            : observed.ViewsOf<UserListing>().GetValueOrDefault(user.ClusterKey);
    }

    public static Change? Plan(ResourceDifference difference, KafkaUser user, ObservedState observed)
    {
        var policy = ServerPolicy.Of(user.ClusterKey, observed);
        var rename = CheckRename(difference, user);
        if (FindListing(user, observed) is not { } listing)
            return policy.Plan(difference, Comparison.Unknown with { Exclusion = rename });

        var view = listing.ViewOf(user.UserName);
        var rotation = user.Spec.Authentication is null
            ? null
            : RotationOperation.FindPending(user, difference.Live, observed);
        var comparison = (
            policy.HasManagedSecurity ? RotationPlan.Compare(difference, user, listing.Users, rotation) : null
        ) ?? Compare(difference, user, view, policy, rotation);
        var lockout = observed.FindExternalCluster(user.ClusterKey) is { } cluster
            ? LockoutGuard.Check(cluster, listing, user, comparison.Effects)
            : null;
        // A user without a password needs no SCRAM API.
        var hasPassword = user.Spec.Authentication is not null || IsPasswordManaged(difference);
        comparison = comparison with
        {
            Exclusion = rename ?? policy.CheckOwnership(user) ?? UserGuards.CheckProvider(policy.Provider, user),
            Unreadable = Comparison.ReasonOf(listing.FindFailure(hasPassword, user.Spec.Quotas is not null)),
            Block = UserGuards.CheckAclWrites(policy.Provider, comparison.Effects) ?? lockout,
            Effects = comparison.Effects.AddRange(PlanFormerSecret(difference, user)),
            IsStatusOutdated = difference.HasOutdatedStatus,
        };

        var change = policy.Plan(difference, comparison);
        return comparison.Rotation is null || policy.IsReadOnly
            ? change
            : difference.AttributeToAnnotation(change, MetadataKeys.Rotate);
    }

    /// <inheritdoc cref="KindDefinition.AsInServer"/>
    public static KafkaUser AsInKafka(KafkaUser user, ObservedState observed)
    {
        // A user with graceful rotation has its access under other names.
        if (
            FindListing(user, observed) is not { AclsFailure: null } listing
            || observed.Find(ResourceKinds.ObjectOf(user.Key))?.At("status", "credentials") is not null
        )
            return user;

        var view = listing.ViewOf(user.UserName);
        var declared = user.Spec.Quotas ?? new UserQuotas();
        var limits = ToLimits(declared);

        // A quota that changes counts as 0, which violates no ceiling.
        var quotas = new UserQuotas
        {
            ProducerByteRate = IsKept(quota => quota.ProducerByteRate) ? declared.ProducerByteRate : Quantity.Zero,
            ConsumerByteRate = IsKept(quota => quota.ConsumerByteRate) ? declared.ConsumerByteRate : Quantity.Zero,
            RequestPercentage = IsKept(quota => quota.RequestPercentage) ? declared.RequestPercentage : 0,
            ControllerMutationRate = IsKept(quota => quota.ControllerMutationRate)
                ? declared.ControllerMutationRate
                : 0,
        };
        return user with { Spec = user.Spec with { Quotas = quotas, Acls = [.. user.Spec.Acls.Select(Existing)] } };

        bool IsKept(Func<QuotaLimits, double?> read) =>
            Equals(read(limits), read(view.Quotas))
            || (read(limits) is null && ServerPolicy.ForKindOf(user.ClusterKey).KeepsUndeclared);

        Acl Existing(Acl acl)
        {
            var bindings = AclBinding.Of(user with { Spec = user.Spec with { Acls = [acl] } });
            return acl with { Operations = [.. bindings.Where(view.Acls.Contains).Select(found => found.Operation)] };
        }
    }

    /// <summary>
    /// Returns what the deletion of a user removes from Kafka, or that the user stays there. If Kafka was not observed,
    /// the manifest is the best evidence.
    /// </summary>
    public static Effect PlanDeletion(KafkaUser user, ObservedState observed)
    {
        var policy = ServerPolicy.Of(user.ClusterKey, observed);
        if (!policy.MayDelete(user))
            return new ExternalEffect.KeepUser(user.UserName);
        var view = FindListing(user, observed) is { AclsFailure: null } listing ? listing.ViewOf(user.UserName) : null;
        var acls = Sorted(view?.Acls ?? AclBinding.Of(user));
        var quotas = ToLimits(user.Spec.Quotas);
        if (policy.KeepsUndeclared)
            return new UserEffect.RevokeAccess(user.UserName, user.Status?.Secret is not null, acls, quotas);
        var hasPassword = view is null
            ? user.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512
            : view.Iterations is not null && user.Spec.Principal is null;
        return new UserEffect.RevokeAccess(user.UserName, hasPassword, acls, view?.Quotas ?? quotas)
        {
            IsUnadopted = user.Status?.UserName is null,
        };
    }

    private static Comparison Compare(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        ServerPolicy policy,
        string? rotation
    )
    {
        var isRotating = rotation is not null;
        // Until the status records a revision, an odd count may be the choice of another owner.
        var hasRevision = difference.Live?.Status.PasswordRevision is not null;
        if (policy.KeepsUndeclared && !(hasRevision && HasNewerPassword(difference, user.Spec.Authentication, view)))
            user = WithIterationsOf(view, user);
        ImmutableArray<Effect> effects =
        [
            .. PlanCredential(difference, user, view, policy, isRotating),
            .. PlanPermissions(user, view, policy.KeepsUndeclared),
        ];
        return new Comparison(effects, [.. new UserDrift(difference, user, policy, isRotating).Of(effects, view)])
        {
            Rotation = rotation,
        };
    }

    /// <summary>The worker writes the Secret from the live spec, to which another manager may have added fields.</summary>
    private static IEnumerable<Effect> PlanFormerSecret(ResourceDifference difference, KafkaUser user) =>
        difference.Live?.Status.Secret is { } name
        && UserSecrets.IsUnused(user, name)
        && (
            !difference.IsManifestApplied
            || (LiveRelatedResources.Read(difference.Live) is KafkaUser live && UserSecrets.IsUnused(live, name))
        )
            ? [new UserEffect.DeleteSecret(user.UserName, name)]
            : [];

    private static KafkaUser WithIterationsOf(UserView view, KafkaUser user) =>
        user.Spec.Authentication is { Iterations: null } authentication
            ? user with
            {
                Spec = user.Spec with { Authentication = authentication with { Iterations = view.Iterations } },
            }
            : user;

    private static IEnumerable<Effect> PlanCredential(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        ServerPolicy policy,
        bool isRotating
    )
    {
        var authentication = user.Spec.Authentication;
        if (authentication is not null && (isRotating || !HasCredential(difference, authentication, view)))
        {
            var mayBeKept = policy.HasOtherOwners && !isRotating && authentication.Password is not null;
            yield return mayBeKept && HasPassword(difference, authentication, view)
                ? new ExternalEffect.AdoptPassword(user.UserName)
                : new UserEffect.GiveCredential(user.UserName, authentication.Type);
        }

        // If GitOpsKafka has not issued a credential for the user, a password that was set elsewhere is kept.
        var isReplaced = authentication?.Type is ListenerAuthenticationType.Mtls && policy.HasManagedSecurity;
        if (view.Iterations is not null && (isReplaced || (authentication is null && IsPasswordManaged(difference))))
            yield return new UserEffect.TakePassword(user.UserName);
    }

    /// <summary>Returns the effects that give a user its ACLs and quotas.</summary>
    internal static IEnumerable<Effect> PlanPermissions(KafkaUser user, UserView view, bool keepsOtherQuotas = false)
    {
        var desired = AclBinding.Of(user).ToImmutableHashSet();
        var actual = view.Acls.Except(OpenAcls.Among(user.UserName, view.Acls).Except(desired));
        if (!desired.SetEquals(actual))
            yield return new UserEffect.AlterAcls(
                user.UserName,
                Sorted(desired.Except(actual)),
                Sorted(actual.Except(desired))
            );
        var (declared, kept) = (ToLimits(user.Spec.Quotas), keepsOtherQuotas ? view.Quotas : QuotaLimits.None);
        var limits = kept with
        {
            ProducerByteRate = declared.ProducerByteRate ?? kept.ProducerByteRate,
            ConsumerByteRate = declared.ConsumerByteRate ?? kept.ConsumerByteRate,
            RequestPercentage = declared.RequestPercentage ?? kept.RequestPercentage,
            ControllerMutationRate = declared.ControllerMutationRate ?? kept.ControllerMutationRate,
        };
        if (limits != view.Quotas)
            yield return new UserEffect.SetQuotas(user.UserName, limits);
    }

    internal static bool HasCredential(
        ResourceDifference difference,
        UserAuthentication authentication,
        UserView view
    ) =>
        IsPasswordManaged(difference)
        && (
            authentication.Type == ListenerAuthenticationType.Mtls
                ? difference.Live?.Status.HasCertificate is true
                : HasPassword(difference, authentication, view)
        );

    internal static bool IsPasswordManaged(ResourceDifference difference) => difference.Live?.Status.Secret is not null;

    internal static bool HasPassword(ResourceDifference difference, UserAuthentication? authentication, UserView view)
    {
        var revision = PasswordRevisions.FromIterations(view.Iterations);
        return view.Iterations == PasswordRevisions.ToIterations(authentication?.Iterations, revision)
            && !HasNewerPassword(difference, authentication, view);
    }

    /// <summary>
    /// A lower revision has also replaced a generated password, because a recreated user starts at 0 again.
    /// </summary>
    private static bool HasNewerPassword(
        ResourceDifference difference,
        UserAuthentication? authentication,
        UserView view
    )
    {
        if (!IsPasswordManaged(difference) || view.Iterations is null)
            return false;
        var inKafka = PasswordRevisions.FromIterations(view.Iterations);
        var recorded = difference.Live?.Status.PasswordRevision ?? 0;
        return recorded > 0 && authentication?.Password is null
            ? inKafka != recorded
            : PasswordRevisions.IsNewer(inKafka, PasswordRevisions.OrDeclared(recorded, authentication));
    }

    internal static QuotaLimits ToLimits(UserQuotas? quotas) =>
        quotas is null
            ? QuotaLimits.None
            : new QuotaLimits
            {
                ProducerByteRate = ToBytes(quotas.ProducerByteRate),
                ConsumerByteRate = ToBytes(quotas.ConsumerByteRate),
                RequestPercentage = quotas.RequestPercentage,
                ControllerMutationRate = quotas.ControllerMutationRate,
            };

    private static long? ToBytes(Quantity? rate) => rate is null ? null : QuotaLimits.ToByteRate(rate.Value);

    private static ImmutableArray<AclBinding> Sorted(IEnumerable<AclBinding> acls) =>
        [.. acls.OrderBy(acl => acl.ToString(), StringComparer.Ordinal)];

    /// <summary>Blocks a rename, because the ACLs and the password would remain under the old name.</summary>
    private static BlockReason? CheckRename(ResourceDifference difference, KafkaUser user) =>
        difference.Live?.Status.UserName is { } name && name != user.UserName
            ? new BlockReason(
                NameChange,
                $"the user is named {name} in Kafka, but the manifest specifies {user.UserName}; "
                    + $"users cannot be renamed: set spec.userName to {name}, or delete and recreate the user"
            )
            : null;
}
