using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The next step for the certificates of a cluster. Planning is pure, so equal input produces an equal plan.
/// The caller plans again from the live Secrets after each step, so the process may crash at any point. <para>A CA
/// rotation has three phases, and every node is checked between them: (1) the new CA is trusted in addition to the old
/// CA, (2) the new CA issues the certificates, and (3) the old CA is no longer trusted.</para></summary>
/// <param name="Step">Null if nothing can be done now.</param>
/// <param name="Problems">The problems that a user must fix. They do not block the other steps.</param>
/// <param name="NodesToReload">The nodes that must reload their certificates. A rotation waits for them.</param>
public sealed record CertificatePlan(
    CertificateStep? Step,
    ImmutableArray<CertificateProblem> Problems,
    ImmutableArray<string> NodesToReload
)
{
    /// <summary>
    /// The nodes that must restart now, because a reload is not enough. A rotation also waits for them.
    /// </summary>
    public ImmutableArray<string> NodesToRestart { get; init; } = [];

    /// <summary>
    /// What the user must provide before nodes can start, as a phrase that follows "waiting for". Null if nothing is
    /// missing.
    /// </summary>
    public string? WaitingFor { get; init; }

    public static CertificatePlan Next(DesiredCertificates desired, CertificateState state, DateTimeOffset now)
    {
        var nodesToReload = state.NodesToReload(desired);
        var isLoaded = nodesToReload.IsEmpty && CertificateRestarts.OutdatedNodes(desired, state, now).IsEmpty;
        // While the cluster CA's key is lost, nodes keep their certificates, so a served certificate does not prove
        // that the node has loaded a new clients truststore.
        var isClientsTrustLoaded = isLoaded && state.Cluster.OrphanedCertificates.IsEmpty;
        return new CertificatePlan(
            CaPlanning.Next(CaKind.Cluster, desired, state, isLoaded, now)
                ?? CaPlanning.Next(CaKind.Clients, desired, state, isClientsTrustLoaded, now)
                ?? LeafPlanning.Next(desired, state, now)
                ?? NodeTrust.Next(desired, state, now)
                ?? ListenerCertificates.Next(desired, state),
            [
                .. CaPlanning.Problems(CaKind.Cluster, desired, state.Cluster),
                .. CaPlanning.Problems(CaKind.Clients, desired, state.Clients),
                .. ListenerCertificates.Problems(desired, state),
                .. NodeTrust.Problems(desired, state),
            ],
            nodesToReload
        )
        {
            NodesToRestart = CertificateRestarts.NodesDueForRestart(desired, state, now),
            WaitingFor = ListenerCertificates.DescribeMissing(desired, state),
        };
    }
}
