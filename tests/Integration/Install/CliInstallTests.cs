using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Tests.Integration.Charts;

namespace GitOpsKafka.Tests.Integration.Install;

/// <summary>
/// Runs <c>install</c>, <c>check</c> and <c>uninstall</c> against a real API server and its controllers. There are no
/// nodes, so a fake kubelet reports the pods as ready, and the webhook cannot be called.
/// </summary>
public sealed class CliInstallTests(ITestOutputHelper output)
{
    private const string Install = "install --bootstrap-servers kafka.invalid:9092 --timeout 3m";

    private const string InstalledTypes =
        "namespaces,configmaps,secrets,serviceaccounts,services,roles,rolebindings,clusterroles,clusterrolebindings,"
        + "statefulsets,deployments,poddisruptionbudgets,validatingwebhookconfigurations,mutatingwebhookconfigurations,"
        + "validatingadmissionpolicies,validatingadmissionpolicybindings";

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>The steps share one test, because starting the servers takes longer than all of them.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Installation_is_idempotent_and_its_removal_keeps_the_clusters()
    {
        var dependencies = TestDependencies.Current;
        var skipReason = dependencies.ControlPlaneSkipReason ?? dependencies.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var cluster = await ControlPlane.StartAsync(None);
        await using var kubelet = FakeKubelet.Start(cluster.KubeconfigPath);

        await AssertChecksBeforeInstallationAsync(cluster);
        await CreateKafkaClusterAsync(cluster);
        await AssertSecondRunChangesNothingAsync(cluster);
        await AssertChecksFindProblemsAsync(cluster);
        await AssertCheckExplainsAnUnreachableWebhookAsync(cluster);
        await AssertCheckExplainsADeniedPodAsync(cluster);
        await AssertUninstallKeepsTheClusterAsync(cluster);
        if (dependencies.RenderToolsSkipReason is null)
            await AssertHelmTakesOverAsync(cluster);
    }

    private async Task AssertChecksBeforeInstallationAsync(ControlPlane cluster)
    {
        await cluster.Kubectl.GetAsync(None, "create", "serviceaccount", "developer");
        var developer = await cluster.WriteKubeconfigAsync("default", "developer", None);

        Assert.Equal("", await FindFailedChecksAsync(cluster.KubeconfigPath, "--pre"));
        Assert.Equal("permissions", await FindFailedChecksAsync(developer, "--pre"));
        Assert.Equal("installation", await FindFailedChecksAsync(cluster.KubeconfigPath));
    }

    /// <summary>Creates a cluster with the finalizer, as an earlier installation would have left it.</summary>
    private static async Task CreateKafkaClusterAsync(ControlPlane cluster)
    {
        var manifests = Path.Combine(Checkout.Root, "manifests");
        await cluster.Kubectl.GetAsync(None, "apply", "--server-side", "-f", Path.Combine(manifests, "crds"));
        await cluster.Kubectl.WaitForCrdsAsync(None);
        await cluster.Kubectl.GetAsync(None, "create", "namespace", "streaming");
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata:
              name: orders
              namespace: streaming
              finalizers: [{{MetadataKeys.TeardownFinalizer}}, example.com/other]
            spec:
              version: 4.3.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}]} }
              brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}]} }
            """;
        (await cluster.Kubectl.ApplyAsync(manifest, None)).EnsureSuccess();
    }

    private async Task AssertSecondRunChangesNothingAsync(ControlPlane cluster)
    {
        Assert.Equal(0, (await RunAsync(cluster.KubeconfigPath, Install)).Code);
        // The webhook writes these fields, and an upgrade must keep them.
        await PatchAsync(cluster, "secret/gitopskafka-webhook-ca", "/data", """{"ca.crt":"Y2E="}""");
        await PatchAsync(
            cluster,
            "validatingwebhookconfiguration/gitopskafka",
            "/webhooks/0/clientConfig/caBundle",
            "\"Y2E=\""
        );
        var before = await ListVersionsAsync(cluster);

        var second = await RunAsync(cluster.KubeconfigPath, Install);

        Assert.EndsWith("Nothing was changed.\n", second.Output, StringComparison.Ordinal);
        Assert.Contains(before, line => line.StartsWith("StatefulSet/gitopskafka-worker=", StringComparison.Ordinal));
        Assert.Equal(before, await ListVersionsAsync(cluster));
    }

    private async Task AssertChecksFindProblemsAsync(ControlPlane cluster)
    {
        await cluster.Kubectl.GetAsync(None, "label", "namespace", "operators", $"{MetadataKeys.Operator}-");
        // The pods have made-up addresses, which the API server must not contact. Without pods, it has no endpoints.
        await cluster.Kubectl.GetAsync(
            None,
            "-n",
            "operators",
            "scale",
            "statefulsets,deployments",
            "--all",
            "--replicas=0"
        );
        await Eventually.TrueAsync(
            async () => await cluster.Kubectl.GetAsync(None, "-n", "operators", "get", "pods", "-o", "name") == "",
            "the pods to be deleted"
        );
        using var closedPort = LoopbackPort.Reserve();
        var clientConfig = $$"""{"url":"https://{{closedPort.Address}}/validate"}""";
        await PatchAsync(
            cluster,
            "validatingwebhookconfiguration/gitopskafka",
            "/webhooks/0/clientConfig",
            clientConfig
        );

        Assert.Equal(
            "namespace-label webhook worker reconciler admission",
            await FindFailedChecksAsync(cluster.KubeconfigPath)
        );
    }

    /// <summary>
    /// A port that never responds stands in for pods on an overlay network of EKS, and for a NetworkPolicy that drops
    /// the calls of the konnectivity pods.
    /// </summary>
    private async Task AssertCheckExplainsAnUnreachableWebhookAsync(ControlPlane cluster)
    {
        const string Configuration = "validatingwebhookconfiguration/gitopskafka";
        const string Peers = """[{"ipBlock": {"cidr": "172.16.0.0/28"}}]""";
        using var port = LoopbackPort.Reserve();
        using var listener = new TcpListener(IPAddress.Loopback, port.Number);
        listener.Start();
        await PatchAsync(cluster, Configuration, "/webhooks/0/timeoutSeconds", "1");
        await PatchAsync(cluster, Configuration, "/webhooks/0/clientConfig/url", $"\"https://{port.Address}/\"");

        await WaitForRemedyAsync("webhook.hostNetwork=true");
        await PatchAsync(cluster, "networkpolicy/gitopskafka-webhook", "/spec/ingress/0/from", Peers);
        await WaitForRemedyAsync("konnectivity");

        Task WaitForRemedyAsync(string remedy) =>
            Eventually.TrueAsync(
                async () =>
                    (await RunAsync(cluster.KubeconfigPath, "check")).Output.Contains(remedy, StringComparison.Ordinal),
                $"the check to mention {remedy}"
            );
    }

    /// <summary>A quota denies a pod at admission, as a security context constraint of OpenShift does.</summary>
    private async Task AssertCheckExplainsADeniedPodAsync(ControlPlane cluster)
    {
        await cluster.Kubectl.GetAsync(None, "-n", "operators", "create", "quota", "no-pods", "--hard=pods=0");
        await cluster.Kubectl.GetAsync(
            None,
            "-n",
            "operators",
            "scale",
            "statefulsets,deployments",
            "--all",
            "--replicas=1"
        );

        await Eventually.TrueAsync(
            async () =>
            {
                var lines = (await RunAsync(cluster.KubeconfigPath, "check")).Output.Split('\n');
                return lines.Count(line => line.Contains("quota: no-pods", StringComparison.Ordinal)) == 3;
            },
            "the check to name the quota for each component"
        );
    }

    private static async Task AssertHelmTakesOverAsync(ControlPlane cluster)
    {
        using var chart = new HelmChart();
        string[] target = ["--namespace=operators", $"--kubeconfig={cluster.KubeconfigPath}"];
        string[] install = ["install", "gitopskafka", HelmChart.Folder, "--take-ownership", "--force-conflicts"];

        (await chart.RunAsync("", [.. install, .. target])).EnsureSuccess();

        await cluster.Kubectl.GetAsync(None, "-n", "streaming", "get", "kafkacluster/orders");
    }

    private async Task AssertUninstallKeepsTheClusterAsync(ControlPlane cluster)
    {
        Assert.Equal(0, (await RunAsync(cluster.KubeconfigPath, "uninstall --yes --timeout 3m")).Code);

        var kept = await cluster.Kubectl.GetAsync(None, "-n", "streaming", "get", "kafkacluster/orders", "-o", "json");
        var metadata = JsonNode.Parse(kept)!["metadata"]!;
        Assert.Null(metadata["deletionTimestamp"]);
        Assert.Equal("""["example.com/other"]""", metadata["finalizers"]!.ToJsonString());
        var remaining = (await ListVersionsAsync(cluster)).Select(line => line.Split('/')[0]);
        Assert.Equal(["CustomResourceDefinition", "Namespace"], remaining.Distinct().Order());
        Assert.NotEmpty(await cluster.Kubectl.GetAsync(None, "-n", "operators", "get", "pvc", "-o", "name"));
    }

    /// <summary>Returns the CRDs and the installed objects as <c>Kind/name=resourceVersion</c>.</summary>
    private static async Task<string[]> ListVersionsAsync(ControlPlane cluster)
    {
        const string Format =
            "--output=jsonpath={range .items[*]}{.kind}/{.metadata.name}={.metadata.resourceVersion} {end}";
        const string Selector = "--selector=app.kubernetes.io/instance=operators";
        var crds = await cluster.Kubectl.GetAsync(None, "get", "crds", Format);
        var others = await cluster.Kubectl.GetAsync(None, "-n", "operators", "get", InstalledTypes, Selector, Format);
        return $"{crds} {others}".Split(' ');
    }

    private static Task<string> PatchAsync(ControlPlane cluster, string target, string path, string value)
    {
        var patch = $$"""--patch=[{"op":"add","path":"{{path}}","value":{{value}} }]""";
        return cluster.Kubectl.GetAsync(None, "-n", "operators", "patch", target, "--type=json", patch);
    }

    private async Task<string> FindFailedChecksAsync(string kubeconfig, string flags = "")
    {
        var (code, json) = await RunAsync(kubeconfig, $"check -o json {flags}".TrimEnd());
        var failed = JsonNode.Parse(json)!["checks"]!.AsArray().Where(check => (string?)check!["status"] == "failed");
        Assert.Equal(failed.Any() ? 1 : 0, code);
        return string.Join(' ', failed.Select(check => check!["name"]));
    }

    private async Task<(int Code, string Output)> RunAsync(string kubeconfig, string commandLine)
    {
        using var text = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        var services = LiveServices.Create() with { Console = new CliConsole(text, errors) };
        string[] arguments = [.. commandLine.Split(' '), "--namespace", "operators", "--kubeconfig", kubeconfig];
        var code = await CommandRunner.InvokeAsync(arguments, services, None);
        output.WriteLine($"$ gitopskafka {commandLine}\n{errors}{text}");
        return (code, text.ToString());
    }
}
