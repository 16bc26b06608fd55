using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Predicts how the replication and controller ports treat the certificate of a user. Pure.</summary>
public static class InternalPorts
{
    /// <summary>Returns whether the name can be that of an internal principal in any cluster.</summary>
    public static bool MayBeInternal(string name) =>
        name == Principals.Operator || NodePrincipalNames.MatchesAnyCluster(name);

    /// <summary>
    /// Returns whether the ports map a common name to a super user. An ordinary name maps to its whole subject there,
    /// so a super user of the client listeners is not one on these ports.
    /// </summary>
    public static bool IsPrivileged(KafkaCluster cluster, string name) =>
        cluster.Spec.InternalTls
        && (
            name == Principals.Operator
            || NodePrincipalNames.Matches(cluster.Metadata.Name, name)
            || cluster.Spec.Authorization?.SuperUsers?.Contains($"CN={name}", StringComparer.Ordinal) == true
        );

    /// <summary>Returns why the ports accept a chain, with the remedy, or null if no known CA proves that.</summary>
    public static string? FindKnownTrust(
        ImmutableArray<Certificate> issuers,
        DesiredCertificates desired,
        CertificateState state
    )
    {
        const string Restart = "running nodes still trust a CA in the chain of the clients CA: restart the nodes";
        var live = state.Cluster;
        if (IssuingCasOf(live).Exists(IsInChain))
            return "the clients CA is its cluster CA or is below it: provide separate CAs";
        foreach (var nodes in desired.Nodes)
        {
            var leaves = state.Leaves[nodes.StatefulSet];
            var trusted = Certificate.ReadAllOrEmpty(leaves.ClusterTrust);
            if (nodes.MayTrustWholeChain)
                trusted = trusted.AddRange(live.LastTrust);
            if (trusted.Any(IsInChain) || FindRetiredKeyIds(nodes, state).Any(HasKeyId))
                return Restart;
        }

        return null;

        bool IsInChain(Certificate ca) =>
            issuers.Any(issuer => issuer.PublicKey == ca.PublicKey || NodeTrust.IsIssuedBy(issuer, ca));

        bool HasKeyId(string keyId) => issuers.Any(issuer => issuer.KeyId == keyId || issuer.IssuerKeyId == keyId);
    }

    /// <summary>Returns why the ports may accept a certificate, with the remedy, or null if they reject it.</summary>
    /// <param name="issuers">The CA of the certificate, followed by the CAs that may be above it.</param>
    public static string? FindTrust(
        ImmutableArray<Certificate> issuers,
        DesiredCertificates desired,
        CertificateState state
    )
    {
        if (FindKnownTrust(issuers, desired, state) is { } trust)
            return trust;
        var live = state.Cluster;
        var isProvided = desired.UserProvidedCaSecrets.ContainsKey(CaKind.Cluster);
        if (isProvided && IssuingCasOf(live).Count == 0)
            return "its cluster CA is not known yet: provide that CA";
        // The holder of a certificate can present the intermediate CAs that the Secret omits.
        var known = issuers.Concat(live.LastTrust).Concat(live.ProvidedCa?.Certificates ?? []).ToList();
        return isProvided && !ReachesRoot(issuers[0], known)
            ? "the clients CA may be below its cluster CA: add the whole chain to ca.crt of the clients CA"
            : null;
    }

    private static List<Certificate> IssuingCasOf(LiveCa live) =>
        [.. new[] { live.Certificate, live.Next?.Certificate, live.ProvidedCa?.Certificate }.OfType<Certificate>()];

    /// <summary>A controller trusts a replaced cluster CA until it restarts, although no Secret has that CA.</summary>
    private static IEnumerable<string> FindRetiredKeyIds(CertificateGroup nodes, CertificateState state)
    {
        var leaves = state.Leaves[nodes.StatefulSet];
        return from node in nodes.Nodes
            where nodes.RequiresRestartToReload
            where
                state.StartTimes.TryGetValue(node.Pod, out var start)
                && start < leaves.TrustedSince + CertificateRestarts.SecretPropagationDelay
            from previous in leaves.Previous.GetValueOrDefault(node.Pod, [])
            where previous.IssuerKeyId is not null
            select previous.IssuerKeyId!;
    }

    private static bool ReachesRoot(Certificate certificate, List<Certificate> known) =>
        certificate.IsSelfIssued
        || (
            known.Find(ca => NodeTrust.IsIssuedBy(certificate, ca)) is { } issuer
            && ReachesRoot(issuer, known.FindAll(ca => ca != issuer))
        );
}
