using GitOpsKafka.Observers.Clusters;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Observers.ExternalClusters;

/// <summary>Observes the quotas of the external clusters that declare some.</summary>
internal sealed class ExternalQuotaObserver(IKafkaAdminProvider kafka) : QuotaObserver(kafka)
{
    public override ResourceType Type => ResourceKinds.ExternalClusters;
}
