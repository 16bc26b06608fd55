using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>The state of a cluster's certificates after all possible steps were performed. Immutable.</summary>
/// <param name="Cluster">The live KafkaCluster.</param>
internal sealed record CertificateReconcileResult(
    KubeObject Cluster,
    CertificatePlan Plan,
    CertificateState State,
    DesiredCertificates Desired
);
