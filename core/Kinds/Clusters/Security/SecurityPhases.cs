using GitOpsKafka.Core.Kinds.Clusters.Topology;
using static GitOpsKafka.Core.Kinds.Clusters.Security.SecurityPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>Determines the <see cref="SecurityPhase"/> of a cluster. Pure.</summary>
public static class SecurityPhases
{
    /// <summary>Returns the phase that a spec declares.</summary>
    public static SecurityPhase DeclaredBy(KafkaClusterSpec spec) =>
        spec switch
        {
            { InternalTls: false } => Plaintext,
            { Authorization: null } => InternalTls,
            _ => Enforced,
        };

    /// <summary>Returns the phase of the nodes, for a caller that has only the live resource.</summary>
    public static SecurityPhase OfLive(KafkaCluster live) =>
        SecurityRecord.Of(live)?.Phase ?? DeclaredBy(FindAcceptedSpec(live) ?? live.Spec);

    /// <summary>Returns whether the spec declares ACLs that the nodes do not enforce yet.</summary>
    public static bool IsStillOpen(KafkaCluster live) =>
        live.Spec.Authorization is not null && IsBefore(Enforced, live);

    /// <summary>
    /// Returns whether a change of a user's ACLs must wait for the <see cref="OpenAcls"/>. A new ACL would deny all other
    /// clients, and a removed one the user itself.
    /// </summary>
    public static bool AwaitsOpenAcls(KafkaCluster live) =>
        live.Spec.Authorization is null ? !IsBefore(Enforced, live) : IsBefore(Permissive, live);

    /// <summary>Returns the spec that the worker has last applied. Another tool stores a new one before that.</summary>
    /// <returns>Null if it is unknown.</returns>
    internal static KafkaClusterSpec? FindAcceptedSpec(KafkaCluster live) =>
        live.Metadata.Labels.ContainsKey(MetadataKeys.Source)
            ? live.Spec
            : AnnotationJson.TryRead<KafkaClusterSpec>(
                live.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AppliedSpec)
            );

    /// <param name="phase">A phase in which all nodes have an authorizer.</param>
    private static bool IsBefore(SecurityPhase phase, KafkaCluster live) =>
        SecurityRecord.Of(live) is { } record
            ? record.Phase < phase
            : (FindAcceptedSpec(live) ?? live.Spec).Authorization is null;
}
