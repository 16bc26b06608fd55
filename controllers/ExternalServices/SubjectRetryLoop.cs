using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Retries the Schemas that an external registry rejected.</summary>
internal sealed class SubjectRetryLoop(StatusWriter status)
    : RejectionRetryLoop(status, ResourceKinds.ExternalRegistries, ResourceKinds.Schemas)
{
    protected override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        SubjectStatus.Of(live, health, now);
}
