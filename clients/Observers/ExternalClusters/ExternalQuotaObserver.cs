using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Clients.Observers.ExternalClusters;

/// <summary>Observes the quotas of the external clusters that declare some.</summary>
internal sealed class ExternalQuotaObserver(IKafkaAdminProvider kafka) : QuotaObserver(kafka)
{
    public override ResourceType Type => ResourceKinds.ExternalClusters;
}
