using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Benchmarks;

/// <summary>A dedicated Kubernetes control plane with the GitOpsKafka CRDs and the benchmark's namespaces.</summary>
internal sealed class BenchmarkApiServer : IAsyncDisposable
{
    private readonly ControlPlane _controlPlane;
    private readonly FakeKubelet _pods;

    private BenchmarkApiServer(ControlPlane controlPlane)
    {
        _controlPlane = controlPlane;
        _pods = FakeKubelet.Start(controlPlane.KubeconfigPath);
        Api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = Kubeconfig }),
            TimeProvider.System,
            new Random()
        );
    }

    public string Kubeconfig => _controlPlane.KubeconfigPath;

    public Kubectl Kubectl => _controlPlane.Kubectl;

    public KubernetesHttpApi Api { get; }

    public static async Task<BenchmarkApiServer> StartAsync(
        CancellationToken cancellationToken,
        params string[] namespaces
    )
    {
        var controlPlane = await ControlPlane.StartAsync(cancellationToken);
        var server = new BenchmarkApiServer(controlPlane);
        (
            await server.Kubectl.RunAsync(
                cancellationToken,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await server.Kubectl.WaitForCrdsAsync(cancellationToken);
        foreach (var name in namespaces)
            (
                await controlPlane.Kubectl.ApplyAsync(
                    $"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n",
                    cancellationToken
                )
            ).EnsureSuccess();
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        Api.Dispose();
        await _pods.DisposeAsync();
        await _controlPlane.DisposeAsync();
    }
}
