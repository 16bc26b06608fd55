using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>Retries the topics and users that an external cluster rejected.</summary>
internal sealed class ClusterRetryLoop(StatusWriter status)
    : RejectionRetryLoop(status, ResourceKinds.ExternalClusters, ResourceKinds.Topics, ResourceKinds.Users)
{
    protected override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        live.Key.Type == ResourceKinds.Topics
            ? TopicStatus.Of(live, view: null, health, now)
            : UserStatus.Of(live, health, now);
}
