namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Installs and upgrades the chart on a real API server on which other field managers have written.</summary>
public sealed class ChartTakeoverTests : IAsyncLifetime
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: default}
        spec: {clusterRef: {name: orders}, partitions: 3, replicationFactor: 3}
        """;

    private const string TopicCrd = "crd/kafkatopics.gitopskafka.io";

    private readonly HelmChart _chart = new();

    private ControlPlane? _cluster;

    private Kubectl Kubectl => _cluster!.Kubectl;

    public async Task InitializeAsync()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.ControlPlaneSkipReason is not null, dependencies.ControlPlaneSkipReason);
        _cluster = await ControlPlane.StartAsync(default, dependencies);
    }

    public async Task DisposeAsync()
    {
        if (_cluster is not null)
            await _cluster.DisposeAsync();
        _chart.Dispose();
    }

    /// <summary>The steps share one test, because the upgrade needs the release.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Release_takes_over_the_CRDs_and_is_upgraded_without_a_conflict()
    {
        await ApplyCrdsOfAnotherVersionAsync();
        (await Kubectl.ApplyAsync(Topic, default)).EnsureSuccess();
        var uid = await GetAsync("kafkatopic/orders.v1", ".metadata.uid");

        // Earlier releases had this size by default.
        var install = await HelmAsync(
            "install",
            "--take-ownership",
            "--force-conflicts",
            "--set=worker.storage.size=2Gi"
        );

        install.EnsureSuccess();
        Assert.Equal(uid, await GetAsync("kafkatopic/orders.v1", ".metadata.uid"));
        Assert.Equal("gitopskafka", await GetAsync(TopicCrd, @".metadata.annotations.meta\.helm\.sh/release-name"));

        await EnforceAdmissionsLikeAksAsync("validatingwebhookconfiguration/gitopskafka-default");
        await EnforceAdmissionsLikeAksAsync("mutatingwebhookconfiguration/gitopskafka-default");
        (await HelmAsync("upgrade", "--reset-values", "--no-hooks")).EnsureSuccess();

        const string Size = ".spec.volumeClaimTemplates[0].spec.resources.requests.storage";
        Assert.Equal("2Gi", await GetAsync("statefulset/gitopskafka-worker", Size));
        Assert.Equal("4Gi", await GetAsync("statefulset/gitopskafka-reconciler", Size));
    }

    private async Task ApplyCrdsOfAnotherVersionAsync()
    {
        const string Patch =
            """[{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/description","value":"old"}]""";
        await Kubectl.GetAsync(
            default,
            "apply",
            "--server-side",
            "-f",
            Path.Combine(Checkout.Root, "manifests", "crds")
        );
        await Kubectl.GetAsync(default, "patch", TopicCrd, "--type=json", $"--patch={Patch}");
        await Kubectl.WaitForCrdsAsync(default);
    }

    /// <summary>Extends the selector under another field manager, unless the configuration opts out.</summary>
    private async Task EnforceAdmissionsLikeAksAsync(string configuration)
    {
        var live = JsonNode.Parse(await Kubectl.GetAsync(default, "get", configuration, "--output=json"))!;
        if ((string?)live["metadata"]!["annotations"]!["admissions.enforcer/disabled"] == "true")
            return;
        const string Patch = """
            [{"op":"add","path":"/webhooks/0/namespaceSelector/matchExpressions/-",
              "value":{"key":"kubernetes.azure.com/managedby","operator":"NotIn","values":["aks"]}}]
            """;
        string[] flags = ["--type=json", "--field-manager=admissionsenforcer", $"--patch={Patch}"];
        await Kubectl.GetAsync(default, ["patch", configuration, .. flags]);
    }

    private Task<string> GetAsync(string target, string path) =>
        Kubectl.GetAsync(default, "get", target, "--namespace=default", $"--output=jsonpath={{{path}}}");

    private Task<ToolRun> HelmAsync(string command, params string[] flags)
    {
        string[] target = ["--namespace=default", $"--kubeconfig={Kubectl.KubeconfigPath}", "--values=-"];
        return _chart.RunAsync(
            "watchNamespaces: [default]",
            [command, "gitopskafka", HelmChart.Folder, .. target, .. flags]
        );
    }
}
