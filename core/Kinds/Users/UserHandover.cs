using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users.Rules;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Decides how the credential of a user passes to the KafkaUser that takes it over. Pure.</summary>
public static class UserHandover
{
    /// <summary>
    /// Returns the other KafkaUsers whose credential this one may inherit. A credential leaves its namespace only if
    /// one source manages both resources and one cluster grants both the name. No team can then receive the password
    /// of another, or choose it.
    /// </summary>
    public static IEnumerable<KafkaUser> FindPredecessors(KafkaUser user, ObservedState observed) =>
        Declarations
            .FindOthers(user, observed)
            .Cast<KafkaUser>()
            .Where(other =>
                other.Metadata.Namespace == user.Metadata.Namespace || HaveSameSourceAndCluster(user, other)
            )
            .OrderBy(other => other.Key);

    /// <summary>Returns whether two resources of one namespace stand for one user, and so may share a Secret.</summary>
    public static bool IsSameUser(KafkaUser user, KafkaUser other, ObservedState observed) =>
        user.UserName == other.UserName
        && (
            user.ClusterKey == other.ClusterKey || FindPredecessors(user, observed).Any(found => found.Key == other.Key)
        );

    /// <summary>Returns the message if a certificate would keep its access without consent; otherwise null.</summary>
    public static string? FindUnconfirmedCertificate(KafkaUser old, KafkaUser successor) =>
        old is { Spec.Authentication.Type: ListenerAuthenticationType.Mtls, Status.UserName: not null }
            ? CredentialRules.FindMissingConfirmation(old, successor)
            : null;

    /// <summary>Returns whether the manifest says that the user has had a certificate, which keeps its access.</summary>
    public static bool KeepsCertificate(KafkaUser user) =>
        Approval.Of(user)?.Result.Contains(CredentialRules.KeepCertificate, StringComparison.Ordinal) == true;

    /// <inheritdoc cref="IServerObject.FindHandoverObstacle"/>
    internal static string? FindObstacle(KafkaUser old, KafkaUser successor)
    {
        // A resource that was never applied to Kafka has no credential.
        if (old.Status?.UserName is null)
            return null;
        if (old.Status.Credentials is not null || successor.Spec.Authentication?.Rotation is not null)
        {
            return "a credential with graceful rotation cannot be inherited; restore this resource, or move its "
                + "clients to a new user first";
        }

        if (FindUnconfirmedCertificate(old, successor) is { } unconfirmed)
            return unconfirmed;

        var needsPassword =
            ServerPolicy.ForKindOf(successor.ClusterKey).HasOtherOwners
            && successor.Spec.Authentication is { Password: null }
            && !successor.Metadata.Annotations.ContainsKey(MetadataKeys.Rotate);
        return needsPassword && old.Status.Secret is { } secret
            ? $"copy the password from Secret {secret} to a Secret of your own, and reference it in "
                + "spec.authentication.password of the new resource"
            : null;
    }

    private static bool HaveSameSourceAndCluster(KafkaUser user, KafkaUser other) =>
        user.ClusterKey == other.ClusterKey
        && user.Metadata.Labels.GetValueOrDefault(MetadataKeys.Source) is { } source
        && source == other.Metadata.Labels.GetValueOrDefault(MetadataKeys.Source);
}
