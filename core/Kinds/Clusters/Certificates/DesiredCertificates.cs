using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The desired certificates of a cluster. Immutable.</summary>
/// <param name="Cluster">The name of the KafkaCluster.</param>
/// <param name="Nodes">The nodes that use TLS, grouped by StatefulSet.</param>
public sealed record DesiredCertificates(string Cluster, string Namespace, ImmutableArray<CertificateGroup> Nodes)
{
    public CertificateTimes Times { get; init; } = new();

    /// <summary>
    /// The client certificate of the worker and the reconciler, or null if the nodes do not require one.
    /// </summary>
    public CertificateGroup? Operator { get; init; }

    /// <summary>
    /// The names of the Secrets with the <c>ca.crt</c> and <c>ca.key</c> of user-provided CAs. A CA without an entry is
    /// generated.
    /// </summary>
    public ImmutableDictionary<CaKind, string> UserProvidedCaSecrets { get; init; } = [];

    /// <summary>The entries of the annotation <see cref="RotationRequests.Annotation"/>. They start no rotation.</summary>
    public ImmutableDictionary<CaKind, string> RotationEntries { get; init; } = [];

    /// <summary>The ID of the running record that requests the replacement of each current CA.</summary>
    public ImmutableDictionary<CaKind, string> Rotations { get; init; } = [];

    /// <summary>Whether a requested rotation must not begin yet. Renewals are not affected.</summary>
    public bool DefersRotations { get; init; }

    /// <summary>
    /// Every group that has a certificate Secret. The operator comes first, because it must trust the certificates that
    /// nodes are about to serve, and its own certificate is from a CA that the nodes already trust.
    /// </summary>
    internal IEnumerable<CertificateGroup> AllGroups =>
        Operator is { } operatorGroup ? Nodes.Prepend(operatorGroup) : Nodes;

    /// <summary>Returns null if the annotation has no entry for the CA, or if the CA is user-provided.</summary>
    internal string? EntryForGeneratedCa(CaKind kind) =>
        UserProvidedCaSecrets.ContainsKey(kind) ? null : RotationEntries.GetValueOrDefault(kind);
}

/// <summary>The nodes of one StatefulSet, whose certificates share one Secret. Immutable.</summary>
public sealed record CertificateGroup(string StatefulSet, ImmutableArray<NodeNames> Nodes)
{
    /// <summary>The pods that a scale-in has not removed yet. They keep the certificates that they have.</summary>
    public ImmutableArray<string> LeavingPods { get; init; } = [];

    /// <summary>Whether the nodes are controllers with TLS, which cannot reload certificates while they run.</summary>
    public bool RequiresRestartToReload { get; init; }

    /// <summary>The source of the user-provided certificate of each listener that has one.</summary>
    public ImmutableSortedDictionary<string, CertificateAndKey> Listeners { get; init; } =
        ImmutableSortedDictionary.Create<string, CertificateAndKey>(StringComparer.Ordinal);

    /// <summary>
    /// Whether all TLS listeners of the nodes have user-provided certificates. The worker then cannot check whether the
    /// nodes have loaded their own certificates, and does not need to.
    /// </summary>
    public bool HasUnobservableCertificates { get; init; }

    /// <summary>
    /// Whether a node has not restarted since the upgrade to 0.3.0, so that it may have started with a truststore that
    /// had the CAs above the cluster CA.
    /// </summary>
    internal bool MayTrustWholeChain { get; init; }
}
