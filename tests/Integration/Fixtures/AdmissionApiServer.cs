using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// A real API server that calls the real webhook over TLS. No reconciler or worker runs, so tests can create any
/// resource without side effects.
/// </summary>
public sealed class AdmissionApiServer : IAsyncLifetime
{
    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>The namespaces that the manifests of the tests, the samples and the demo use.</summary>
    private static readonly string[] Namespaces =
    [
        "streaming",
        "staging",
        "shop",
        "shops",
        "books",
        "express",
        "versions",
        "trial",
        "rush",
        "corpus",
    ];

    /// <summary>A StorageClass that does not allow volume expansion.</summary>
    internal const string StorageClass =
        "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: local}\nprovisioner: "
        + "kubernetes.io/no-provisioner\n";

    private readonly TempFolder _folder = new("judged-server");
    private ControlPlane? _controlPlane;

    /// <summary>The reason why the tests cannot run on this machine, or null if they can.</summary>
    public string? SkipReason { get; } = TestDependencies.Current.ControlPlaneSkipReason;

    public Kubectl Kubectl => _controlPlane!.Kubectl;

    /// <summary>The product's client for the API server.</summary>
    public KubernetesHttpApi Api { get; private set; } = null!;

    /// <summary>The CA that issued the webhook's certificate.</summary>
    public CertificateAuthority Ca => _controlPlane!.Ca;

    internal WebhookProcess Webhook { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        _controlPlane = await ControlPlane.StartAsync(None);
        Api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = Kubectl.KubeconfigPath }),
            TimeProvider.System,
            new Random()
        );
        (
            await Kubectl.RunAsync(
                None,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await Kubectl.WaitForCrdsAsync(None);
        (
            await Kubectl.ApplyAsync(
                string.Join(
                    "---\n",
                    Namespaces
                        .Select(name => $"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n")
                        .Append(StorageClass)
                ),
                None
            )
        ).EnsureSuccess();
        Webhook = new WebhookProcess(_folder.Path, Ca);
        await Webhook.StartAsync(Kubectl, WebhookAddress.ValidatingConfiguration, None);
    }

    public async Task DisposeAsync()
    {
        Api?.Dispose();
        foreach (var server in new IAsyncDisposable?[] { Webhook, _controlPlane })
        {
            if (server is not null)
                await server.DisposeAsync();
        }

        _folder.Dispose();
    }
}

[CollectionDefinition(Name)]
public sealed class AdmissionCollection : ICollectionFixture<AdmissionApiServer>
{
    public const string Name = "Kubernetes and a webhook";
}
