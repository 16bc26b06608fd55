using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The expiry time of one certificate of a cluster. Immutable.</summary>
/// <param name="Name">
/// <c>cluster-ca</c>, <c>clients-ca</c>, a pod name, the name of a listener with its own certificate, or
/// <c>gitopskafka-operator</c>.
/// </param>
/// <param name="IsExpiringSoon">Whether the renewal is long overdue, or the user must provide a replacement.</param>
public sealed record CertificateExpiry(string Name, DateTimeOffset NotAfter, bool IsExpiringSoon)
{
    /// <summary>
    /// Returns the expiry of every certificate, soonest first. A CA is included even if it can no longer issue
    /// certificates. The certificates of removed nodes are not, because they stay in their Secret and are not renewed.
    /// </summary>
    public static ImmutableArray<CertificateExpiry> All(
        CertificateState state,
        DesiredCertificates desired,
        DateTimeOffset now
    )
    {
        var caExpiries = new[] { CaKind.Cluster, CaKind.Clients }
            .Where(kind => state.Of(kind).Certificate is not null)
            .Select(kind => Of($"{CertificateSecrets.KindName(kind)}-ca", state.Of(kind).Certificate!));
        var pods = desired.AllGroups.SelectMany(group => group.Nodes).Select(node => node.Pod).ToHashSet();
        var leafExpiries = state
            .Leaves.Values.SelectMany(leaves =>
                leaves.Pods.Where(leaf => pods.Contains(leaf.Key)).Concat(leaves.Listeners)
            )
            .Select(leaf => Of(leaf.Key, leaf.Value.Certificate));
        return
        [
            .. caExpiries
                .Concat(leafExpiries)
                .OrderBy(expiry => expiry.NotAfter)
                .ThenBy(expiry => expiry.Name, StringComparer.Ordinal),
        ];

        CertificateExpiry Of(string name, Certificate certificate) =>
            new(name, certificate.NotAfter, CertificateTimes.WarnAt(certificate) <= now);
    }
}
