using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Rejects an empty approver, as Kubernetes 1.20 does, and the status fields that its CRDs lack.</summary>
internal sealed class EarlierKubernetes(IKubernetesApi inner, params string[] undeclared)
    : DelegatingKubernetesApi(inner)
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

    public override Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        Array.Find(undeclared, name => desired.Status.Field(name) is not null) is { } field
            ? throw new KubernetesApiException(
                HttpStatusCode.InternalServerError,
                "",
                $"failed to create typed patch object: .status.{field}: field not declared in schema"
            )
            : base.ApplyStatusAsync(desired, options, cancellationToken);
}
