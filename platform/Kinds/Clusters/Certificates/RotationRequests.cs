using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Certificates;

/// <summary>
/// Parses the annotation that requests a CA rotation: <c>cluster</c>, <c>clients</c> or both, separated by a comma.
/// Each value triggers one rotation. To rotate again, add a suffix, such as <c>cluster:2027-01</c>.
/// </summary>
public static class RotationRequests
{
    /// <summary>The annotation on a KafkaCluster.</summary>
    public const string Annotation = MetadataKeys.RotateCa;

    /// <summary>Returns the request for each CA. Entries that name no CA are ignored.</summary>
    public static ImmutableDictionary<CaKind, string> Parse(string? annotation)
    {
        var requests = ImmutableDictionary.CreateBuilder<CaKind, string>();
        foreach (
            var entry in (annotation ?? "").Split(
                ',',
                StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
            )
        )
        {
            if (ParseKind(entry.Split(':')[0]) is { } kind)
                requests[kind] = entry;
        }

        return requests.ToImmutable();
    }

    private static CaKind? ParseKind(string entry) =>
        entry switch
        {
            "cluster" => CaKind.Cluster,
            "clients" => CaKind.Clients,
            _ => null,
        };
}
