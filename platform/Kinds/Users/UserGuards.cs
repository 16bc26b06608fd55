using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>
/// Blocks what a provider does not support, and what would harm the clients of a user that existed before its
/// resource. Until a worker has applied such a user once, no ACL is removed and no password is replaced. Pure.
/// </summary>
public static class UserGuards
{
    private const int MaxListedAcls = 3;

    internal static BlockReason? CheckProvider(KafkaProvider provider, KafkaUser user)
    {
        if (provider == KafkaProvider.AmazonMSKServerless)
            return Block(provider, "controls access only with IAM; remove this resource and use an IAM policy");

        var credentialStore = provider switch
        {
            KafkaProvider.AmazonMSK => "AWS Secrets Manager",
            KafkaProvider.ConfluentCloud or KafkaProvider.Aiven => "its own API",
            _ => null,
        };
        if (user.Spec.Authentication is not null && credentialStore is not null)
            return Block(
                provider,
                $"manages credentials with {credentialStore}; create the user there, and remove spec.authentication"
            );

        return provider == KafkaProvider.ConfluentCloud && user.Spec.Quotas is not null
            ? Block(provider, "manages quotas with its own API; remove spec.quotas")
            : null;
    }

    internal static BlockReason? CheckExistingPassword(
        ResourceDifference difference,
        KafkaUser user,
        UserView view,
        bool isRotating
    ) =>
        user.Spec.Authentication is { Password: null }
        && view.Iterations is not null
        && !UserPlanning.IsPasswordManaged(difference)
        && !isRotating
            ? PasswordExists(user)
            : null;

    /// <summary>Blocks the first rotation request of a manifest, if it would replace an existing password.</summary>
    public static BlockReason? CheckOldRotation(KafkaUser user, KubeObject live, ObservedState observed) =>
        user.Spec.Authentication is { Password: null }
        && user.Metadata.Annotations.ContainsKey(MetadataKeys.Rotate)
        && live.Status is { Secret: null, Rotation: null }
        && observed.ViewsOf<UserListing>()[user.ClusterKey].ViewOf(user.UserName).Iterations is not null
            ? PasswordExists(user)
            : null;

    internal static BlockReason? CheckUndeclaredAcls(
        ResourceDifference difference,
        ServerPolicy policy,
        ImmutableArray<Effect> effects
    )
    {
        var isAdopted = difference.Live?.Status.UserName is not null;
        if (
            isAdopted
            || policy.AllowsDeletion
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

    private static BlockReason PasswordExists(KafkaUser user) =>
        new(
            ExternalReasons.PasswordExists,
            $"user {user.UserName} already has a password, and a generated one would lock out its clients; set "
                + "spec.authentication.password to the existing password, remove spec.authentication, or request "
                + $"a new password with a new value of the annotation {MetadataKeys.Rotate}"
        );

    private static BlockReason Block(KafkaProvider provider, string problem) =>
        new(ExternalReasons.UnsupportedByProvider, $"{provider} {problem}");
}
