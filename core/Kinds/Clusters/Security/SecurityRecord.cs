using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>
/// The state of a change of <c>internalTls</c> or <c>authorization</c>. It is an annotation on the KafkaCluster, so that
/// every client of the internal listener knows the current port. Immutable.
/// </summary>
/// <param name="Previous">The phase that nodes may still have until they restart.</param>
public sealed record SecurityRecord(SecurityPhase Phase, SecurityPhase Previous)
{
    /// <summary>When the phase began; null until the record is stored.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The last declared authorizer, with which the nodes run during a rollback.</summary>
    public Authorization? Authorization { get; init; }

    public static SecurityRecord? Of(KafkaCluster live) =>
        AnnotationJson.TryRead<SecurityRecord>(live.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Security));

    public string Serialize() => JsonSerializer.Serialize(this, ResourceJson.Options);
}
