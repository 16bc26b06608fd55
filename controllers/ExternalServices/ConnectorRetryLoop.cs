using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Retries the connectors that an external Connect cluster rejected.</summary>
internal sealed class ConnectorRetryLoop(StatusWriter status)
    : RejectionRetryLoop(status, ResourceKinds.ExternalConnects, ResourceKinds.Connectors)
{
    protected override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        ConnectorStatus.Of(live, health, now);
}
