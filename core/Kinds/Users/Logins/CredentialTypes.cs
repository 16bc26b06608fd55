using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Finds a change of a user's authentication type, which needs an approval. Pure.</summary>
public static class CredentialTypes
{
    /// <returns>Null if the manifest keeps the type of the live resource, or if no such credential was issued.</returns>
    public static NeededApproval? FindChange(KubeObject live, DesiredResource desired) =>
        ResourceJson.TryRead<KafkaUser>(live.Json) is { } previous
        && UserRisks.RateLostCredential(previous, (KafkaUser)desired.Value, previous.Status, ObservedState.Unknown)
            is { } loss
            ? NeededApproval.ForUpdate([loss], desired)
            : null;
}
