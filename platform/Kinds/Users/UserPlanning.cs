using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Kinds.Users.Rotations;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>Plans one user: the KafkaUser resource and, if Kafka responded, the user in Kafka.</summary>
internal static class UserPlanning
{
    /// <summary>
    /// The reason of the blocked change while the user's name in Kafka differs from the desired name.
    /// </summary>
    internal const string NameChange = nameof(NameChange);

    private const string RotationPath = $"metadata.annotations[{MetadataKeys.Rotate}]";

    public static Change? Plan(ResourceDifference difference, KafkaUser user, ObservedState observed)
    {
        var blocked = CheckRename(difference, user);
        if (!observed.Users.TryGetValue(user.ClusterKey, out var users))
            return difference.MustApply || blocked is not null
                ? difference.ToChange([], ExternalDifferences.None, blocked)
                : null;
        var view = users.GetValueOrDefault(user.UserName, UserView.None);
        var rotation = RotationPlan.Of(difference, user, users);
        var effects = rotation?.Effects ?? [.. PlanEffects(difference, user, view)];
        // As with topics, only a worker that applies a change can settle the status.
        if (
            !difference.MustApply
            && !difference.IsUnsettled
            && !difference.WasRejected
            && difference.ClusterMissingSince is null
            && effects.IsEmpty
            && blocked is null
        )
            return null;
        var rotationRequest = rotation is null ? PendingRotationRequest(difference, user) : rotation.Request;
        var change = difference.ToChange(
            effects,
            rotation?.Differences ?? FindExternalDifferences(difference, user, view, effects, rotationRequest),
            blocked
        );
        return
            rotationRequest is not null
            && !difference.MustApply
            && !user.Metadata.Annotations.ContainsKey(MetadataKeys.Rotate)
            ? change with
            {
                Cause = difference.KubectlCause(RotationPath),
            }
            : change;
    }

    /// <summary>Returns what the deletion of a user removes from Kafka.</summary>
    /// <param name="view">Null if Kafka was not observed. The manifest is then the best evidence.</param>
    public static UserEffect.RevokeAccess PlanRevocation(KafkaUser user, UserView? view) =>
        new(
            user.UserName,
            HasPassword: view is null
                ? user.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512
                : view.Iterations is not null && user.Spec.Principal is null,
            Sorted(view?.Acls ?? AclBinding.Of(user)),
            view?.Quotas ?? ToLimits(user.Spec.Quotas)
        );

    private static IEnumerable<Effect> PlanEffects(ResourceDifference difference, KafkaUser user, UserView view)
    {
        if (
            user.Spec.Authentication is { } authentication
            && (
                PendingRotationRequest(difference, user) is not null || !HasCredential(difference, authentication, view)
            )
        )
            yield return new UserEffect.GiveCredential(user.UserName, authentication.Type);
        // If GitOpsKafka has not issued a credential for the user, a password that was set elsewhere is kept.
        if (
            view.Iterations is not null
            && (
                user.Spec.Authentication?.Type is ListenerAuthenticationType.Mtls
                || (user.Spec.Authentication is null && StatusField(difference, "secret") is not null)
            )
        )
            yield return new UserEffect.TakePassword(user.UserName);
        foreach (var effect in PlanPermissions(user, view))
            yield return effect;
    }

    /// <summary>Returns the effects that give a user its ACLs and quotas.</summary>
    internal static IEnumerable<Effect> PlanPermissions(KafkaUser user, UserView view)
    {
        var desired = AclBinding.Of(user).ToImmutableHashSet();
        if (!desired.SetEquals(view.Acls))
            yield return new UserEffect.AlterAcls(
                user.UserName,
                Sorted(desired.Except(view.Acls)),
                Sorted(view.Acls.Except(desired))
            );
        if (ToLimits(user.Spec.Quotas) is var limits && limits != view.Quotas)
            yield return new UserEffect.SetQuotas(user.UserName, limits);
    }

    internal static bool HasCredential(
        ResourceDifference difference,
        UserAuthentication authentication,
        UserView view
    ) =>
        StatusField(difference, "secret") is not null
        && (
            authentication.Type == ListenerAuthenticationType.Mtls
                ? StatusField(difference, "certificateExpiry") is not null
                : view.Iterations == (authentication.Iterations ?? UserAuthentication.DefaultIterations)
        );

    /// <summary>
    /// Returns the value of the rotation annotation, from Git or set with kubectl. Returns null if there is none or a
    /// worker has already handled it.
    /// </summary>
    internal static string? PendingRotationRequest(ResourceDifference difference, KafkaUser user) =>
        (
            user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate)
            ?? difference.Live?.Annotation(MetadataKeys.Rotate)
        )
            is { } rotationRequest
        && rotationRequest != StatusField(difference, "rotation")
            ? rotationRequest
            : null;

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

    private static long? ToBytes(Quantity? rate) => rate is null ? null : long.CreateSaturating(rate.Value);

    internal static ImmutableArray<AclBinding> Sorted(IEnumerable<AclBinding> acls) =>
        [.. acls.OrderBy(acl => acl.ToString(), StringComparer.Ordinal)];

    /// <summary>
    /// Returns the drift, which is everything that differs although the manifest was applied. Each rotation request and
    /// each period without the cluster counts as a separate occurrence.
    /// </summary>
    internal static ExternalDifferences FindExternalDifferences(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        IEnumerable<Effect> effects,
        string? rotationRequest
    )
    {
        var isSettled =
            difference.IsManifestApplied
            && difference.Live is not null
            && !difference.HasUnfinishedWork
            && difference.ClusterMissingSince is null
            && StatusField(difference, "userName") is not null;
        var deltas = isSettled
            ? effects.Select(effect => DeltaOf(difference, user, view, effect, rotationRequest)).OfType<FieldDelta>()
            : [];
        return ExternalDifferences.None.With(deltas) with
        {
            Versions = [.. new[] { difference.ClusterMissingSince, rotationRequest }.OfType<string>()],
        };
    }

    private static FieldDelta? DeltaOf(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        Effect effect,
        string? rotationRequest
    ) =>
        effect switch
        {
            UserEffect.GiveCredential when rotationRequest is not null => null,
            UserEffect.GiveCredential when StatusField(difference, "secret") is null => new FieldDelta(
                $"{UserSecrets.KeyOf(user)}",
                null,
                ToJson("recreated because it was deleted")
            ),
            UserEffect.GiveCredential or UserEffect.TakePassword => new FieldDelta(
                UserView.IterationsPath,
                ToJson(view.Iterations),
                effect is UserEffect.TakePassword
                    ? null
                    : ToJson(user.Spec.Authentication?.Iterations ?? UserAuthentication.DefaultIterations)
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

    /// <summary>Blocks a rename, because the ACLs and the password would remain under the old name.</summary>
    internal static BlockReason? CheckRename(ResourceDifference difference, KafkaUser user) =>
        StatusField(difference, "userName") is { } name && name != user.UserName
            ? new BlockReason(
                NameChange,
                $"the user is named {name} in Kafka, but the manifest specifies {user.UserName}; "
                    + $"users cannot be renamed: set spec.userName to {name}, or delete and recreate the user"
            )
            : null;

    /// <summary>Returns a string field from the status of the live user.</summary>
    internal static string? StatusField(ResourceDifference difference, string field) =>
        difference.Live?.At("status", field) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    private static JsonElement? ToJson<T>(T value) => value is null ? null : JsonSerializer.SerializeToElement(value);
}
