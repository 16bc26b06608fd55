using System.Net;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>
/// A Kubernetes API that rejects every status write, as it would for a client without the RBAC permission. Not
/// thread-safe.
/// </summary>
internal sealed class StatusForbiddenKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    public int Rejections { get; private set; }

    public override Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        Rejections++;
        return Task.FromException<KubeObject>(
            new KubernetesApiException(
                HttpStatusCode.Forbidden,
                "Forbidden",
                $"{desired.Key.Type.Plural}/status is forbidden"
            )
        );
    }
}
