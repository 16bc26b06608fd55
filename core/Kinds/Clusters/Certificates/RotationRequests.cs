namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Parses the annotation that requests a CA rotation: <c>cluster</c>, <c>clients</c> or both, separated by a comma.
/// Each value triggers one rotation. To rotate again, add a suffix, such as <c>cluster:2027-01</c>.
/// </summary>
public static class RotationRequests
{
    /// <summary>The annotation on a KafkaCluster.</summary>
    public const string Annotation = MetadataKeys.RotateCa;

    /// <summary>Returns the request for each CA. Entries that name no CA are ignored.</summary>
    public static ImmutableDictionary<CaKind, string> Parse(string? annotation) =>
        ImmutableDictionary<CaKind, string>.Empty.SetItems(
            from entry in (annotation ?? "").Split(',', StringSplitOptions.TrimEntries)
            from kind in Enum.GetValues<CaKind>()
            where entry.Split(':')[0] == CertificateSecrets.KindName(kind)
            select KeyValuePair.Create(kind, entry)
        );
}
