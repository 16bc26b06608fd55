using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Rejects an empty approver, as Kubernetes 1.20 does.</summary>
internal sealed class EarlierKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        desired.Status.Field("approvedBy")?.GetString() is ""
            ? throw new KubernetesApiException(
                HttpStatusCode.UnprocessableEntity,
                "Invalid",
                "status.approvedBy: Invalid value: \"null\": status.approvedBy in body must be of type string"
            )
            : base.ApplyAsync(desired, options, cancellationToken);
}
