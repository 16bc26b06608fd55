using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// A snapshot of a cluster's certificates, both in its Secrets and as its nodes serve them. Immutable.
/// </summary>
public sealed record CertificateState
{
    public required LiveCa Cluster { get; init; }

    public required LiveCa Clients { get; init; }

    /// <summary>The leaf certificates of each desired StatefulSet and of the operator.</summary>
    public required ImmutableDictionary<string, LiveLeafCertificates> Leaves { get; init; }

    /// <summary>
    /// The user-provided certificate of each listener. A listener has no entry if its certificate is missing or nodes
    /// could not load it.
    /// </summary>
    public ImmutableDictionary<string, IssuedCertificate> UserProvided { get; private init; } = [];

    /// <summary>
    /// The SHA-256 thumbprint, in hexadecimal, that all listeners of a <see cref="TlsNode"/> serve, keyed by
    /// <see cref="TlsNode.Pod"/>. A missing entry means unknown.
    /// </summary>
    public required ImmutableDictionary<string, string> ServedThumbprints { get; init; }

    /// <summary>The container start time of each pod. A pod has no entry if it is not running or is unknown.</summary>
    public ImmutableDictionary<string, DateTimeOffset> StartTimes { get; init; } = [];

    /// <param name="secrets">
    /// The existing Secrets among <see cref="CertificateSecrets.ObjectKeys"/>. A missing entry means that the Secret
    /// does not exist.
    /// </param>
    public static CertificateState Of(
        DesiredCertificates desired,
        IReadOnlyDictionary<ObjectKey, KubeObject> secrets,
        ImmutableDictionary<string, string> served,
        DateTimeOffset now
    )
    {
        var leaves = desired.AllGroups.ToImmutableDictionary(
            nodes => nodes.StatefulSet,
            nodes => LiveLeafCertificates.FromSecret(Find(CertificateSecrets.LeafSecretName(nodes.StatefulSet)))
        );
        return new CertificateState
        {
            Cluster = ReadCa(CaKind.Cluster),
            Clients = ReadCa(CaKind.Clients),
            Leaves = leaves,
            UserProvided = ListenerCertificates.Read(desired, Find),
            ServedThumbprints = served,
        };

        KubeObject? Find(string name) => secrets.GetValueOrDefault(CertificateSecrets.ObjectKeyOf(desired, name));
        LiveCa ReadCa(CaKind kind) =>
            CaUsage.AddUsage(kind, LiveCa.FromSecrets(desired, kind, Find, now), desired, leaves, now);
    }

    public LiveCa Of(CaKind kind) => kind == CaKind.Cluster ? Cluster : Clients;

    /// <summary>
    /// Returns the nodes that are not known to have loaded their current certificate and truststore, named as in
    /// <see cref="TlsNode.Pod"/>. A node that cannot get a certificate because the CA key is lost is excluded: that
    /// node waits for the rotation, so the rotation must not wait for it.
    /// </summary>
    public ImmutableArray<string> NodesToReload(DesiredCertificates desired) =>
        [
            .. from nodes in desired.Nodes
            let leaves = Leaves[nodes.StatefulSet]
            from node in nodes.Nodes
            where
                !nodes.HasUnobservableCertificates
                && !IsLoaded(leaves, node.Pod)
                && (Cluster.OrphanedCertificates.IsEmpty || leaves.Pods.ContainsKey(node.Pod))
            select node.Pod,
            .. from nodes in desired.Nodes
            from listener in ListenerCertificates.Effective(nodes, this)
            from node in nodes.Nodes
            let name = TlsNode.NameOf(node.Pod, listener.Key)
            where ServedThumbprints.GetValueOrDefault(name) != listener.Value.Certificate.Thumbprint
            select name,
        ];

    private bool IsLoaded(LiveLeafCertificates leaves, string pod) =>
        !LeafPlanning.HasTrustChanged(leaves, this)
        && leaves.Pods.TryGetValue(pod, out var leaf)
        && ServedThumbprints.TryGetValue(pod, out var served)
        && served == leaf.Certificate.Thumbprint;
}
