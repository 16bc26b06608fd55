using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Determines which nodes must restart because of their certificates. With <c>internalTls</c>, a node connects to the
/// controllers with the certificate and truststore that it started with, and running controllers cannot reload theirs
/// (KAFKA-20025). Pure.
/// </summary>
internal static class CertificateRestarts
{
    /// <summary>
    /// The number of previous certificates to keep per node. More are replaced within one certificate lifetime only if
    /// the node's names change repeatedly.
    /// </summary>
    public const int MaxPreviousCertificates = 8;

    /// <summary>
    /// The kubelet takes up to two minutes to deliver a changed Secret to a pod. A node that started within this delay
    /// may have read the previous version.
    /// </summary>
    internal static readonly TimeSpan SecretPropagationDelay = TimeSpan.FromMinutes(3);

    /// <summary>
    /// Returns the nodes that need a restart and are certain to read the current Secret when they start.
    /// </summary>
    public static ImmutableArray<string> NodesDueForRestart(
        DesiredCertificates desired,
        CertificateState state,
        DateTimeOffset now
    ) =>
        [
            .. from node in StartedNodes(desired, state)
            where
                IssuedAt(node.Leaf.Certificate) + SecretPropagationDelay <= now
                && node.TrustedSince + SecretPropagationDelay <= now
                && (IsOutdated(node, state, now) || ServesOldCertificate(node, state))
            select node.Pod,
        ];

    /// <summary>
    /// Returns the nodes that may connect to the controllers with an outdated certificate or truststore, even if it is
    /// too early to restart them.
    /// </summary>
    public static ImmutableArray<string> OutdatedNodes(
        DesiredCertificates desired,
        CertificateState state,
        DateTimeOffset now
    ) => [.. from node in StartedNodes(desired, state) where IsOutdated(node, state, now) select node.Pod];

    private static IEnumerable<StartedNode> StartedNodes(DesiredCertificates desired, CertificateState state) =>
        from nodes in desired.Operator is null ? [] : desired.Nodes
        let leaves = state.Leaves[nodes.StatefulSet]
        from name in nodes.Nodes
        where leaves.Pods.ContainsKey(name.Pod) && state.StartTimes.ContainsKey(name.Pod)
        select new StartedNode(
            name.Pod,
            nodes.RequiresRestartToReload,
            leaves.Pods[name.Pod],
            leaves.Previous[name.Pod],
            state.StartTimes[name.Pod],
            Later(state.Cluster.TrustedSince, leaves.TrustedSince)
        );

    private static bool IsOutdated(StartedNode node, CertificateState state, DateTimeOffset now)
    {
        if (
            state.Cluster.Next is { } next
            && state.Cluster.UsableCa?.CanAnchor(next, now) != true
            && node.StartedAt < node.TrustedSince + SecretPropagationDelay
        )
            return true;
        if (state.Cluster.UsableCa is not { } ca)
            return false;
        var candidates = PossibleStartupCertificates(node).ToList();
        return candidates.Count == 0
            || candidates.Any(certificate => IsSuperseded(certificate, node.Leaf.Certificate, ca, now));
    }

    /// <summary>
    /// Returns every certificate that the node may have read at startup. The result is empty if the node started before
    /// all known certificates were issued.
    /// </summary>
    private static IEnumerable<Certificate> PossibleStartupCertificates(StartedNode node)
    {
        foreach (
            var certificate in node
                .PreviousCertificates.Prepend(node.Leaf.Certificate)
                .Where(certificate => IssuedAt(certificate) <= node.StartedAt)
        )
        {
            yield return certificate;
            if (IssuedAt(certificate) + SecretPropagationDelay <= node.StartedAt)
                yield break;
        }
    }

    /// <summary>
    /// Returns whether the node must stop using a certificate. A node restarts once per renewal: a new certificate that
    /// expires only slightly later is no reason to restart, because it will also be renewed soon.
    /// </summary>
    private static bool IsSuperseded(
        Certificate certificate,
        Certificate leaf,
        CertificateAuthority ca,
        DateTimeOffset now
    ) =>
        certificate != leaf
        && (
            certificate.IssuerKeyId != ca.Certificate.KeyId
            || certificate.Subject != leaf.Subject
            || (
                CertificateTimes.RenewAt(certificate) <= now
                && leaf.NotAfter - certificate.NotAfter >= leaf.Lifetime / 3
            )
        );

    private static bool ServesOldCertificate(StartedNode node, CertificateState state) =>
        node.RequiresRestartToReload
        && node.StartedAt < IssuedAt(node.Leaf.Certificate) + SecretPropagationDelay
        && state.ServedThumbprints.TryGetValue(node.Pod, out var served)
        && served != node.Leaf.Certificate.Thumbprint;

    private static DateTimeOffset Later(DateTimeOffset first, DateTimeOffset second) => first > second ? first : second;

    private static DateTimeOffset IssuedAt(Certificate certificate) =>
        certificate.NotBefore + CertificateAuthority.ClockSkew;

    /// <param name="TrustedSince">When the node's trusted cluster CAs last changed, according to the Secrets.</param>
    private sealed record StartedNode(
        string Pod,
        bool RequiresRestartToReload,
        IssuedCertificate Leaf,
        ImmutableArray<Certificate> PreviousCertificates,
        DateTimeOffset StartedAt,
        DateTimeOffset TrustedSince
    );
}
