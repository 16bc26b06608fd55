using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The health of a cluster's certificates. Immutable.</summary>
/// <param name="Expiries">The result of <see cref="CertificateExpiry.All"/>.</param>
/// <param name="Problems">The problems of the <see cref="CertificatePlan"/>.</param>
public sealed record CertificateHealth(
    ImmutableArray<CertificateExpiry> Expiries,
    ImmutableArray<CertificateProblem> Problems
);
