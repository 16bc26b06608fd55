using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Determines which certificates of a CA the nodes and clients still use. These certificates remain in use when the
/// CA's Secrets are deleted or edited manually, and show what must keep working. Pure.
/// </summary>
internal static class CaUsage
{
    /// <summary>Returns the live CA, extended with the certificates that are in use.</summary>
    public static LiveCa AddUsage(
        CaKind kind,
        LiveCa live,
        DesiredCertificates desired,
        IReadOnlyDictionary<string, LiveLeafCertificates> leaves,
        DateTimeOffset now
    )
    {
        ImmutableArray<Certificate> distributed =
        [
            .. desired
                .AllGroups.SelectMany(nodes =>
                    Certificate.ReadAllOrEmpty(
                        kind == CaKind.Cluster
                            ? leaves[nodes.StatefulSet].ClusterTrust
                            : leaves[nodes.StatefulSet].ClientsTrust
                    )
                )
                .Distinct(),
        ];
        var trust =
            distributed.IsEmpty || (live is { Trust.IsEmpty: false, IsTrustModifiedExternally: false })
                ? live.Trust ?? []
                : distributed;
        var inUse = (kind == CaKind.Cluster ? LeafCertificates(desired, leaves) : trust)
            .Where(certificate => certificate.NotAfter > now && !trust.IsEmpty)
            .ToImmutableArray();
        var current =
            live.UsableCa is { } usable
            && !inUse.IsEmpty
            && !trust.Contains(usable.Certificate)
            && !inUse.Any(certificate => BelongsTo(usable, certificate))
                ? new CaReadResult.Unusable([UntrustedCaProblem(usable)], usable.Certificates)
                : live.Current;
        return live with
        {
            Current = current,
            LastTrust = trust,
            OrphanedCertificates =
                current is CaReadResult.Usable
                    ? []
                    : inUse.RemoveAll(certificate =>
                        live.ProvidedCa is { } provided && BelongsTo(provided, certificate)
                    ),
        };
    }

    private static IEnumerable<Certificate> LeafCertificates(
        DesiredCertificates desired,
        IReadOnlyDictionary<string, LiveLeafCertificates> leaves
    ) =>
        from nodes in desired.AllGroups
        from node in nodes.Nodes
        where leaves[nodes.StatefulSet].Pods.ContainsKey(node.Pod)
        select leaves[nodes.StatefulSet].Pods[node.Pod].Certificate;

    private static bool BelongsTo(CertificateAuthority ca, Certificate certificate) =>
        certificate == ca.Certificate || certificate.IssuerKeyId == ca.Certificate.KeyId;

    private static CertificateProblem UntrustedCaProblem(CertificateAuthority ca) =>
        new(
            "CERT-009",
            $"no node trusts {ca.Certificate.Subject}: to provide your own CA, put it in a separate Secret "
                + "and name that Secret in an annotation"
        );
}
