using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Derives the desired certificates of a KafkaCluster and the endpoints on which its nodes serve them. Pure.
/// </summary>
public static class ClusterCertificates
{
    /// <summary>The annotation on a KafkaCluster that names the Secret with a user-provided cluster CA.</summary>
    public const string ClusterSecretAnnotation = MetadataKeys.Prefix + "cluster-ca-secret";

    /// <summary>The annotation on a KafkaCluster that names the Secret with a user-provided clients CA.</summary>
    public const string ClientsSecretAnnotation = MetadataKeys.Prefix + "clients-ca-secret";

    /// <param name="observed">
    /// The live state, including Services and pods, which have the addresses that Kubernetes assigns.
    /// </param>
    /// <returns>Null if the cluster does not use TLS.</returns>
    public static DesiredCertificates? Desired(KafkaCluster cluster, ObservedState observed, CertificateTimes times)
    {
        cluster = ClusterLayout.AddTo(cluster, observed);
        var identity = new ClusterIdentity(cluster, "");
        ImmutableArray<CertificateGroup> nodes =
        [
            .. identity.Roles.Where(role => role.HasCertificates).Select(role => DesiredGroup(role, observed)),
        ];
        return nodes.IsEmpty
            ? null
            : new DesiredCertificates(cluster.Metadata.Name, cluster.Metadata.Namespace, nodes)
            {
                Times = times,
                Operator = cluster.Spec.InternalTls
                    ? new CertificateGroup(
                        CertificateSecrets.OperatorGroupName(cluster.Metadata.Name),
                        [new NodeNames(Principals.Operator, [])]
                    )
                    : null,
                RotationEntries = RotationRequests.Parse(
                    cluster.Metadata.Annotations.GetValueOrDefault(RotationRequests.Annotation)
                ),
                UserProvidedCaSecrets = UserProvidedCaSecrets(cluster),
            };
    }

    /// <summary>Returns the nodes that serve certificates, with controllers before brokers.</summary>
    /// <param name="cluster">With its layout, which decides during a migration whether the controllers exist.</param>
    public static ImmutableArray<TlsNode> TlsNodes(KafkaCluster cluster) =>
        [
            .. from role in new ClusterIdentity(cluster, "").Roles
            where role.HasCertificates
            from ordinal in role.Ordinals
            let pod = role.PodName(ordinal)
            from sameCertificate in TlsListeners(role)
                .GroupBy(
                    listener => listener.HasOwnCertificate ? TlsNode.NameOf(pod, listener.Name) : pod,
                    StringComparer.Ordinal
                )
            select new TlsNode(
                sameCertificate.Key,
                role.Host(pod),
                role.IsBroker ? role.IdOffset + ordinal : null,
                [.. sameCertificate]
            ),
        ];

    /// <summary>Returns the names of the StatefulSets whose nodes need no certificates.</summary>
    public static IEnumerable<string> GroupsWithoutTls(KafkaCluster cluster) =>
        new ClusterIdentity(cluster, "").Roles.Where(role => !role.HasCertificates).Select(role => role.Name);

    /// <summary>Returns the value for <see cref="CertificateState.StartTimes"/>.</summary>
    /// <param name="observed">The live state, including pods.</param>
    public static ImmutableDictionary<string, DateTimeOffset> StartTimes(
        KafkaCluster cluster,
        ObservedState observed
    ) =>
        [
            .. from pod in observed.InNamespace(ResourceType.Pods, cluster.Metadata.Namespace)
            where pod.Label(MetadataKeys.Cluster) == cluster.Metadata.Name && !pod.IsTerminating
            let started = KafkaPodState.StartTimeOf(pod)
            where started is not null
            select KeyValuePair.Create(pod.Key.Name, started.Value),
        ];

    private static CertificateGroup DesiredGroup(NodeRoleView role, ObservedState observed) =>
        new(role.Name, [.. role.Ordinals.Select(ordinal => DesiredNode(role, ordinal, observed))])
        {
            LeavingPods =
            [
                .. PodView
                    .FindByRole(role, observed)
                    .Where(pod => !role.Ordinals.Contains(pod.Ordinal))
                    .Select(pod => pod.Name),
            ],
            MayTrustWholeChain = PodView.FindByRole(role, observed).Any(pod => pod.Isolation is null),
            RequiresRestartToReload = role.Identity.Cluster.Spec.InternalTls && role.IsVoter,
            Listeners = role
                .ClientListeners.Where(listener => listener.OwnCertificate is not null)
                .ToImmutableSortedDictionary(
                    listener => listener.Spec.Name,
                    listener => listener.OwnCertificate!,
                    StringComparer.Ordinal
                ),
            HasUnobservableCertificates = TlsListeners(role).All(listener => listener.HasOwnCertificate),
        };

    private static NodeNames DesiredNode(NodeRoleView role, int ordinal, ObservedState observed)
    {
        var pod = role.PodName(ordinal);
        var node = new NodeNames(pod, [.. NodeAddresses.Of(role, pod, ordinal, observed)]);
        if (role.Pool is null || !role.Identity.Cluster.Spec.InternalTls)
            return node;
        return node with
        {
            CommonName = Principals.BrokerCommonName(role.Identity, role.IdOffset + ordinal),
            NeedsCommonName = MayBeDenied(role, pod, observed),
        };
    }

    /// <summary>
    /// Returns whether the other nodes may deny a broker whose certificate is named after its pod. With KRaft, such a
    /// broker crashes. With ZooKeeper, it runs but cannot replicate, unless the manifest lets it in.
    /// </summary>
    private static bool MayBeDenied(NodeRoleView role, string pod, ObservedState observed)
    {
        var spec = role.Identity.Cluster.Spec;
        if (spec.Authorization is null || spec.Authorization.SuperUsers.Contains($"CN={pod}", StringComparer.Ordinal))
            return false;
        if (role.IsZooKeeperBroker)
            return spec.Config.GetValueOrDefault("allow.everyone.if.no.acl.found")?.Text != "true";
        return PodView
            .FindByRole(role, observed)
            .Any(live => live.Name == pod && live is { HasCrashed: true, IsReady: false });
    }

    private static IEnumerable<TlsListener> TlsListeners(NodeRoleView role)
    {
        // The replication listener comes first, because a reload is requested through a broker's first listener, and
        // the controller listener cannot reload.
        var (replication, controller) = (role.Identity.ReplicationListeners, role.Identity.ControllerListeners);
        foreach (var listener in replication.AddRange(controller).Intersect(role.InternalListeners))
        {
            if (listener.UsesTls)
                yield return new TlsListener(listener.Name.ToLowerInvariant(), listener.Port);
        }

        foreach (var listener in role.ClientListeners.Where(listener => listener.Spec.Tls))
            yield return new TlsListener(
                listener.Name.ToLowerInvariant(),
                listener.Spec.Port,
                listener.OwnCertificate is not null
            );
    }

    private static ImmutableDictionary<CaKind, string> UserProvidedCaSecrets(KafkaCluster cluster)
    {
        var secrets = ImmutableDictionary<CaKind, string>.Empty;
        if (cluster.Metadata.Annotations.TryGetValue(ClusterSecretAnnotation, out var clusterSecret))
            secrets = secrets.Add(CaKind.Cluster, clusterSecret);
        return cluster.Metadata.Annotations.TryGetValue(ClientsSecretAnnotation, out var clientsSecret)
            ? secrets.Add(CaKind.Clients, clientsSecret)
            : secrets;
    }
}
