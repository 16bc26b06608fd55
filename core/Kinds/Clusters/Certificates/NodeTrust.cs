using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// The truststore of the internal ports of one group. It has the cluster CAs without the CAs above them, because a
/// name on those ports can make a super user, and every other CA under a shared root could issue that name. The
/// operator only verifies servers, and gets the whole chain, which librdkafka needs. Pure.
/// </summary>
internal static class NodeTrust
{
    /// <summary>Returns the desired truststore in PEM format.</summary>
    public static string Of(
        CertificateGroup nodes,
        DesiredCertificates desired,
        CertificateState state,
        DateTimeOffset now
    )
    {
        var published = state.Cluster.Trust ?? [];
        if (desired.Operator is null || nodes == desired.Operator)
            return state.Cluster.TrustPem;
        var leaves = state.Leaves[nodes.StatefulSet];
        var live = Certificate.ReadAllOrEmpty(leaves.ClusterTrust);
        var anchors = published.Where(ca =>
            IsIssuing(ca, state.Cluster)
            || TrustPlanning.FindLeavesInUse(desired, state).Any(leaf => leaf.IssuerKeyId == ca.KeyId)
            || ((live.IsEmpty || live.Contains(ca)) && IsPrevious(ca, desired, state, now))
        );
        return string.Concat(anchors.Select(ca => ca.Pem));
    }

    /// <summary>Returns whether a truststore matches the phase of the rotation, with or without the chains.</summary>
    public static bool IsCurrent(string? truststore, LiveCa ca)
    {
        if (truststore == ca.TrustPem)
            return true;
        var live = Certificate.ReadAllOrEmpty(truststore);
        var published = ca.Trust ?? [];
        return !live.IsEmpty
            && !live.Except(published).Any()
            && !published.Except(live).Any(missing => IsIssuing(missing, ca));
    }

    /// <summary>Plans the correction of a truststore that needs no new certificates.</summary>
    public static CertificateStep? Next(DesiredCertificates desired, CertificateState state, DateTimeOffset now) =>
        (
            from nodes in desired.AllGroups
            let leaves = state.Leaves[nodes.StatefulSet]
            where !leaves.Pods.IsEmpty && !LeafPlanning.HasTrustChanged(leaves, state)
            where Of(nodes, desired, state, now) != leaves.ClusterTrust
            select new CertificateStep.HandOutTrust(nodes.StatefulSet)
        ).FirstOrDefault();

    /// <summary>Reports a clients CA that no truststore can exclude, including one in its grace period.</summary>
    public static IEnumerable<CertificateProblem> Problems(DesiredCertificates desired, CertificateState state)
    {
        if (desired.Operator is null || state.Cluster.Certificate is not { } cluster)
            yield break;
        var clients = (state.Clients.Trust ?? []).Concat(state.Clients.UsableCa?.Chain ?? []);
        if (clients.Any(ca => ca.PublicKey == cluster.PublicKey || IsIssuedBy(ca, cluster)))
            yield return new CertificateProblem(
                "CERT-014",
                $"the clients CA is the cluster CA ({cluster.Subject}) or is below it, so the internal ports accept "
                    + "users, and one that is named like a node is a super user: name a separate CA in the "
                    + $"annotation {ClusterCertificates.ClusterSecretAnnotation}"
            );
    }

    public static bool IsIssuedBy(Certificate certificate, Certificate ca) =>
        certificate.IssuerKeyId is { } keyId
            ? keyId == ca.KeyId
            : !certificate.IsSelfIssued && certificate.Issuer == ca.Subject;

    private static bool IsIssuing(Certificate certificate, LiveCa ca) =>
        certificate == ca.Certificate || certificate == ca.Next?.Certificate;

    /// <summary>
    /// Returns whether a CA is being rotated out. If it is also in the chain of its successor, it stays published
    /// forever, so it counts only while a node may have started with one of its certificates.
    /// </summary>
    private static bool IsPrevious(
        Certificate ca,
        DesiredCertificates desired,
        CertificateState state,
        DateTimeOffset now
    )
    {
        if (!IsInChain(ca, state.Cluster))
            return true;
        var replaced = state.Leaves.Values.SelectMany(leaves => leaves.Previous.Values).SelectMany(leaves => leaves);
        var nodes = desired.Nodes.SelectMany(group => group.Nodes);
        return replaced.Any(leaf => leaf.IssuerKeyId == ca.KeyId)
            && (
                nodes.Any(node => !state.StartTimes.ContainsKey(node.Pod))
                || !CertificateRestarts.OutdatedNodes(desired, state, now).IsEmpty
            );
    }

    private static bool IsInChain(Certificate certificate, LiveCa ca) =>
        ca.UsableCa?.Certificates.Contains(certificate) == true
        || ca.Next?.Certificates.Contains(certificate) == true
        || (ca.Trust ?? []).Any(other => !other.IsSelfIssued && other.Issuer == certificate.Subject);
}
