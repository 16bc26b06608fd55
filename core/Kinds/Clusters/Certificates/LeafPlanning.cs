using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Determines which nodes need new certificates, and whether the operator needs one. Pure.</summary>
internal static class LeafPlanning
{
    /// <returns>Null if no certificate is needed, or none can be issued now.</returns>
    public static CertificateStep? Next(DesiredCertificates desired, CertificateState state, DateTimeOffset now)
    {
        if (state.Cluster.Trust is null || state.Clients.Trust is null)
            return null;
        if (state.Cluster.UsableCa is not { } ca)
            return PlanTrustUpdate(desired, state);
        return desired
            .AllGroups.Select(nodes => new CertificateStep.IssueLeaves(nodes.StatefulSet, Requests(nodes)))
            .FirstOrDefault(step => !step.Leaves.IsEmpty);

        ImmutableArray<LeafRequest> Requests(CertificateGroup nodes)
        {
            var leaves = state.Leaves[nodes.StatefulSet];
            // Every new truststore comes with new certificates. Only the certificate is visible from outside the node,
            // so it proves that both were loaded.
            var hasTrustChanged = HasTrustChanged(leaves, state);
            return
            [
                .. from node in nodes.Nodes
                let reason = ReissueReason(node, leaves, hasTrustChanged, ca, desired.Times, now)
                where reason is not null
                select new LeafRequest(KeepSubject(node, leaves), reason),
            ];
        }
    }

    private static CertificateStep.HandOutTrust? PlanTrustUpdate(DesiredCertificates desired, CertificateState state) =>
        desired
            .AllGroups.Where(nodes =>
                state.Leaves[nodes.StatefulSet] is { Pods.IsEmpty: false } leaves && HasTrustChanged(leaves, state)
            )
            .Select(nodes => new CertificateStep.HandOutTrust(nodes.StatefulSet))
            .FirstOrDefault();

    public static bool HasTrustChanged(LiveLeafCertificates leaves, CertificateState state) =>
        !NodeTrust.IsCurrent(leaves.ClusterTrust, state.Cluster) || leaves.ClientsTrust != state.Clients.TrustPem;

    /// <summary>
    /// A running node rejects a keystore with another subject, and the certificates of a pool are named after its pods
    /// if they were issued without <c>internalTls</c>.
    /// </summary>
    private static NodeNames KeepSubject(NodeNames node, LiveLeafCertificates leaves) =>
        node is { CommonName: not null, NeedsCommonName: false } && leaves.Pods.TryGetValue(node.Pod, out var leaf)
            ? node with
            {
                CommonName = CommonNameOf(leaf),
            }
            : node;

    private static string? CommonNameOf(IssuedCertificate leaf) =>
        leaf.Certificate.Subject.Split('=') is ["CN", var name] ? name : null;

    private static string? ReissueReason(
        NodeNames node,
        LiveLeafCertificates leaves,
        bool hasTrustChanged,
        CertificateAuthority ca,
        CertificateTimes times,
        DateTimeOffset now
    )
    {
        if (!leaves.Pods.TryGetValue(node.Pod, out var leaf))
            return "missing";
        if (node.NeedsCommonName && CommonNameOf(leaf) != node.CommonName)
            return "subject changed";
        // An obsolete name stays until the next renewal. A host address disappears while its broker is pending, and
        // clients may still connect through it.
        if (CertificateIssuer.NormalizeNames(node.Names).Except(leaf.Certificate.Names, StringComparer.Ordinal).Any())
            return "names changed";
        if (leaf.Certificate.IssuerKeyId != ca.Certificate.KeyId)
            return "CA changed";
        if (hasTrustChanged)
            return "truststore changed";
        return
            CertificateTimes.RenewAt(leaf.Certificate) <= now
            && ca.CanExtend(leaf.Certificate, now + times.LeafLifetime)
            ? "due for renewal"
            : null;
    }
}
