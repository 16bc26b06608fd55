using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Determines the trusted certificates for one CA of a cluster. Pure.</summary>
internal static class TrustPlanning
{
    /// <summary>
    /// Returns the issuing CA, the next CA, and each previous CA whose certificates may still be in use.
    /// </summary>
    public static ImmutableArray<Certificate> DesiredTrust(
        CaKind kind,
        DesiredCertificates desired,
        CertificateState state,
        bool isLoaded,
        DateTimeOffset now
    )
    {
        var live = state.Of(kind);
        var needed = TrustAnchors(kind, live.UsableCa).Concat(TrustAnchors(kind, live.Next)).ToList();
        var isRotationComplete = IsRotationComplete(kind, desired, state, isLoaded, now);
        // Keep the order in which the CAs were added, so that reordering never causes a truststore change.
        var kept = live.LastTrust.Where(certificate =>
            needed.Contains(certificate) || (!isRotationComplete && certificate.NotAfter > now)
        );
        return [.. kept.Concat(needed).Distinct()];
    }

    /// <summary>
    /// Returns the certificates to trust for a CA. Non-Java clients need the root of the cluster CA, but nodes do not
    /// need the root of the clients CA. A user-provided clients CA may be below a shared root, so only the CA itself is
    /// trusted. Otherwise nodes would accept every certificate under that root. <see cref="NodeTrust"/> omits the root
    /// of the cluster CA for the same reason.
    /// </summary>
    private static ImmutableArray<Certificate> TrustAnchors(CaKind kind, CertificateAuthority? ca) =>
        ca is null ? []
        : kind == CaKind.Cluster ? ca.Certificates
        : ca.Certificates[..1];

    private static bool IsRotationComplete(
        CaKind kind,
        DesiredCertificates desired,
        CertificateState state,
        bool isLoaded,
        DateTimeOffset now
    )
    {
        var live = state.Of(kind);
        if (live.Next is not null || live.UsableCa is not { } current || !isLoaded)
            return false;
        return kind == CaKind.Cluster
            ? FindLeavesInUse(desired, state).All(leaf => leaf.IssuerKeyId == current.Certificate.KeyId)
            : live.TrustedSince + desired.Times.ClientsGrace <= now;
    }

    /// <summary>A Secret also has the certificates of removed nodes, which are never issued again.</summary>
    public static IEnumerable<Certificate> FindLeavesInUse(DesiredCertificates desired, CertificateState state) =>
        from nodes in desired.AllGroups
        from leaf in state.Leaves[nodes.StatefulSet].Pods
        where nodes.LeavingPods.Contains(leaf.Key) || nodes.Nodes.Any(node => node.Pod == leaf.Key)
        select leaf.Value.Certificate;
}
