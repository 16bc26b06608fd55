using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>
/// Runs all health checks of a cluster. They never affect its <c>Ready</c> condition (docs/decisions/0009). Pure.
/// </summary>
public static class ClusterChecks
{
    /// <summary>The reason of a quorum that a planned restart has left without a majority.</summary>
    public const string VoterRestarting = nameof(VoterRestarting);

    /// <summary>The condition types of the checks, in the order in which the status lists them.</summary>
    public static ImmutableArray<string> Types { get; } =
    [
        PartitionsCheck.Type,
        QuorumCheck.Type,
        DiskCheck.Type,
        CertificatesCheck.Type,
        SlaCheck.Type,
        ConfigurationCheck.Type,
    ];

    /// <summary>Evaluates the checks, except <see cref="SlaCheck"/> and <see cref="ConfigurationCheck"/>.</summary>
    /// <param name="view">The state that Kafka reported, or null if Kafka did not respond.</param>
    /// <param name="certificates">The state of the certificates, or null if they have not been read yet.</param>
    /// <returns>The results in the order of <see cref="Types"/>. A check that does not apply is omitted.</returns>
    public static ImmutableArray<CheckResult> Evaluate(
        KafkaCluster cluster,
        ClusterNodes nodes,
        KafkaHealthView? view,
        CertificateHealth? certificates,
        HealthThresholds thresholds,
        DateTimeOffset now
    )
    {
        var identity = new ClusterIdentity(cluster, "");
        var quorum = QuorumCheck.Evaluate(identity, nodes, view, thresholds);
        return
        [
            view is null ? NotObserved(PartitionsCheck.Type, nodes) : PartitionsCheck.Evaluate(view.Partitions),
            QuorumCheck.AllowForRestart(quorum, cluster, nodes, now) ?? NotObserved(QuorumCheck.Type, nodes),
            view is null ? NotObserved(DiskCheck.Type, nodes) : DiskCheck.Evaluate(identity, view.LogDirs, thresholds),
            .. ClusterCertificates.TlsNodes(cluster).IsEmpty
                ? []
                : new[] { CertificatesCheck.Evaluate(certificates, now) },
        ];
    }

    private static CheckResult NotObserved(string type, ClusterNodes nodes) =>
        nodes.Roles[^1].Ready == 0
            ? CheckResult.Unknown(type, "NoBrokerReady", "no broker is ready")
            : CheckResult.Unknown(type, "KafkaUnreachable", "Kafka did not respond; the check will be retried");
}
