using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>Writes with server-side apply alone, to show that the generated tests find its faults.</summary>
internal sealed class PlainApplyKubernetes : DelegatingKubernetesApi
{
    private readonly KubernetesHttpApi _api;

    public PlainApplyKubernetes(KubernetesHttpApi api)
        : base(api) => _api = api;

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => _api.ApplyOnceAsync(desired, options, cancellationToken);

    public override Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => _api.ApplyStatusOnceAsync(desired, options, cancellationToken);
}
