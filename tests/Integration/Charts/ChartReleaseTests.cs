using System.Net;
using GitOpsKafka.Core.CrdSchemas;
using static GitOpsKafka.Tests.Integration.Charts.RenderedObjects;

namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>
/// Installs, upgrades and uninstalls the chart on a real API server. There are no nodes, so the test runs the programs
/// itself, with the configuration and the service accounts of the release.
/// </summary>
public sealed class ChartReleaseTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: invoices, namespace: payments}
        spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3}
        """;

    private readonly HelmChart _chart = new();
    private readonly List<ProductProcess> _processes = [];

    /// <summary>Nothing listens on this port, so all events stay in the spools.</summary>
    private readonly LoopbackPort _kafka = LoopbackPort.Reserve();

    private ControlPlane? _cluster;

    private ControlPlane Cluster => _cluster!;

    public async Task InitializeAsync()
    {
        var dependencies = TestDependencies.Current;
        var skipReason = dependencies.ControlPlaneSkipReason
            ?? dependencies.ControllersSkipReason
            ?? dependencies.GitSkipReason;
        Skip.If(skipReason is not null, skipReason);
        _cluster = await ControlPlane.StartAsync(default);
    }

    public async Task DisposeAsync()
    {
        foreach (var process in _processes)
        {
            await process.DisposeAsync();
            output.WriteLine(string.Join('\n', process.Log.Split('\n').TakeLast(40)));
        }

        if (_cluster is not null)
            await _cluster.DisposeAsync();
        _chart.Dispose();
        _kafka.Dispose();
    }

    /// <summary>The steps share one test, because each needs the CRDs that the first one leaves.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Release_is_installed_upgraded_uninstalled_and_installed_in_namespaces()
    {
        var values = $$"""
            events: {bootstrapServers: "{{_kafka.Address}}"}
            source: {url: "git://{{_kafka.Address}}/platform.git"}
            networkPolicy: {enabled: true}
            """;

        await InstallClusterWideAsync(values);
        await UpgradeAsync(values);
        await CreateKafkaClusterAsync();
        await CreateSourceThroughTheWebhookAsync();
        await UninstallAsync();
        await InstallInNamespacesAsync(values);
    }

    private async Task InstallClusterWideAsync(string values)
    {
        var notes = await DeployAsync("install", "operators", values, Cluster.KubeconfigPath, "--create-namespace");

        Assert.Contains("kubectl -n operators get gitsources", notes, StringComparison.Ordinal);
        await Cluster.Kubectl.WaitForCrdsAsync(default);
        // Helm stores the chart and its manifests in a Secret, which holds at most 1 MiB. Leave room for more kinds.
        var release = await GetAsync("api/v1/namespaces/operators/secrets/sh.helm.release.v1.gitopskafka.v1");
        Assert.InRange(Convert.FromBase64String(release["data"]!["release"]!.ToString()).Length, 1, 512 * 1024);
    }

    /// <summary>An upgrade must update the CRDs, and must keep what the webhook wrote.</summary>
    private async Task UpgradeAsync(string values)
    {
        const string Secret = "api/v1/namespaces/operators/secrets/gitopskafka-webhook-ca";
        var configuration = ConfigurationPath("validating");
        await PatchAsync(Secret, """[{"op":"add","path":"/data","value":{"ca.crt":"Y2E="}}]""");
        await PatchAsync(configuration, """[{"op":"add","path":"/webhooks/0/clientConfig/caBundle","value":"Y2E="}]""");

        await Task.WhenAll(
            DeployAsync("upgrade", "operators", values, Cluster.KubeconfigPath, "--set=commonLabels.team=kafka"),
            RunJobAsync("operators")
        );

        var crd = await GetAsync("apis/apiextensions.k8s.io/v1/customresourcedefinitions/kafkatopics.gitopskafka.io");
        AssertIs("kafka", crd["metadata"]!["labels"]!["team"]);
        AssertIs("Y2E=", (await GetAsync(Secret))["data"]!["ca.crt"]);
        AssertIs("Y2E=", (await GetAsync(configuration))["webhooks"]![0]!["clientConfig"]!["caBundle"]);
    }

    /// <summary>Creates a KafkaCluster with the finalizer, as a worker does.</summary>
    private async Task CreateKafkaClusterAsync()
    {
        // The webhook is not running yet, and its Service has no route, so the cluster bypasses both configurations.
        var bypass = $$"""
            [{"op":"add","path":"/webhooks/0/objectSelector","value":
              {"matchExpressions":[{"key":"{{WebhookAddress.BypassLabel}}","operator":"DoesNotExist"}]} }]
            """;
        await PatchAsync(ConfigurationPath("validating"), bypass);
        await PatchAsync(ConfigurationPath("mutating"), bypass);
        await UseLocalWebhookAsync(ConfigurationPath("mutating"), $"https://{_kafka.Address}/default");
        await UseLocalWebhookAsync(ConfigurationPath("validating"), $"https://{_kafka.Address}/validate");
        var sample = Path.Combine(Checkout.Root, "manifests", "samples", "zookeeper.yaml");
        var cluster = Parse(await File.ReadAllTextAsync(sample))[0];
        cluster["metadata"]!["labels"] = new JsonObject { [WebhookAddress.BypassLabel] = "true" };
        cluster["metadata"]!["finalizers"] = new JsonArray(MetadataKeys.TeardownFinalizer, "example.com/other");

        await Cluster.Kubectl.GetAsync(default, "create", "namespace", "streaming");
        (await Cluster.Kubectl.ApplyAsync(cluster.ToJsonString(), default)).EnsureSuccess();
    }

    private async Task CreateSourceThroughTheWebhookAsync()
    {
        var worker = await StartAsync("worker", "operators");
        await Eventually.TrueAsync(
            () => Task.FromResult(worker.Log.Contains("failed calling webhook", StringComparison.Ordinal)),
            "the worker to report that the webhook is unavailable"
        );
        AssertIs(
            "'true'",
            (await GetAsync("api/v1/namespaces/operators"))["metadata"]!["labels"]![MetadataKeys.Operator]
        );

        var address = new WebhookAddress(Cluster.Folder, Cluster.Ca);
        await using var webhook = await WebhookReplica.StartAsync(
            Path.Combine(Cluster.Folder, "webhook.log"),
            address.Port,
            await Cluster.WriteKubeconfigAsync("operators", "gitopskafka-webhook", default),
            Niceness.Default,
            "--certificate-file",
            address.CertificateFile,
            "--key-file",
            address.KeyFile
        );
        await UseLocalWebhookAsync(ConfigurationPath("validating"), $"https://{address.Port.Address}/validate");

        var source = await Eventually.GetAsync(() => FindAsync(SourcePath("operators")), "the GitSource");
        AssertIs("gitopskafka-source-platform", source["metadata"]!["ownerReferences"]![0]!["name"]);
        await worker.KillAsync();
    }

    private async Task UninstallAsync()
    {
        var uninstall = _chart.RunAsync(
            "",
            "uninstall",
            "gitopskafka",
            "--namespace=operators",
            $"--kubeconfig={Cluster.KubeconfigPath}"
        );
        var job = await RunJobAsync("operators");
        Assert.Equal("KafkaCluster/streaming/legacy: finalizer removed\n", job.EnsureSuccess().Output);
        (await uninstall).EnsureSuccess();

        var cluster = await GetAsync("apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkaclusters/legacy");
        Assert.Null(cluster["metadata"]!["deletionTimestamp"]);
        AssertIs("[example.com/other]", cluster["metadata"]!["finalizers"]);
        var left = await Cluster.Kubectl.GetAsync(
            default,
            "get",
            "crds,validatingwebhookconfigurations,mutatingwebhookconfigurations,clusterroles,clusterrolebindings,"
                + "validatingadmissionpolicies,validatingadmissionpolicybindings",
            "--selector=app.kubernetes.io/name=gitopskafka",
            "--output=jsonpath={.items[*].metadata.name}"
        );
        Assert.Equal(CrdFiles.Kinds.Select(kind => kind.Type.ToString()).Order(), left.Split(' ').Order());
    }

    /// <summary>Runs the command of a hook's pod with its service account, and reports its result.</summary>
    private async Task<ToolRun> RunJobAsync(string @namespace)
    {
        var pods = $"api/v1/namespaces/{@namespace}/pods";
        var pod = await Eventually.GetAsync(
            async () =>
                (await GetAsync($"{pods}?labelSelector=job-name&fieldSelector=status.phase%3DPending"))["items"]!
                    .AsArray()
                    .FirstOrDefault(),
            "the pod of the hook's Job"
        );
        var account = pod["spec"]!["serviceAccountName"]!.ToString();
        var kubeconfig = await Cluster.WriteKubeconfigAsync(@namespace, account, default);
        var arguments = pod["spec"]!["containers"]![0]!["args"]!.AsArray().GetValues<string>().Skip(1);

        var run = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), .. arguments, $"--kubeconfig={kubeconfig}"],
            default
        );

        output.WriteLine($"{account}: {run.Output}{run.Error}");
        var phase = run.ExitCode == 0 ? "Succeeded" : "Failed";
        await PatchAsync(
            $"{pods}/{NameOf(pod)}/status",
            $$"""[{"op":"add","path":"/status/phase","value":"{{phase}}"}]"""
        );
        return run;
    }

    private async Task AssertUpgradeStopsForOldOperationAsync(string values, string kubeconfig)
    {
        const string Group = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaGroup
            metadata: {name: reader, namespace: payments}
            spec:
              clusterRef: {name: orders}
              offsetReset: {id: replay, until: '2099-01-01', topics: [{name: orders, to: earliest}]}
            """;
        const string Waiting = """
            [{"op":"add","path":"/status","value":{"conditions":[{"type":"Ready","status":"Unknown",
              "reason":"GroupActive","message":"waiting","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}]
            """;
        (await Cluster.Kubectl.ApplyAsync(Group, default)).EnsureSuccess();
        await PatchAsync("apis/gitopskafka.io/v1alpha1/namespaces/payments/kafkagroups/reader/status", Waiting);
        string[] flags =
        [
            "--namespace=team",
            $"--kubeconfig={kubeconfig}",
            "--values=-",
            "--set=commonLabels.team=kafka",
        ];

        var upgrade = _chart.RunAsync(values, ["upgrade", "gitopskafka", HelmChart.Folder, .. flags]);
        var check = await RunJobAsync("team");

        Assert.Contains("KafkaGroup/payments/reader: the offset reset replay", check.Output, StringComparison.Ordinal);
        Assert.NotEqual(0, (await upgrade).ExitCode);
        var worker = await GetAsync("apis/apps/v1/namespaces/team/statefulsets/gitopskafka-worker");
        Assert.Null(worker["metadata"]!["labels"]!["team"]);
        await Cluster.Kubectl.GetAsync(default, "delete", "kafkagroup", "reader", "--namespace=payments");
    }

    /// <summary>Installs with the permissions of a namespace administrator, and first with a wrong URL.</summary>
    private async Task InstallInNamespacesAsync(string values)
    {
        await using var git = await GitServer.StartAsync(default);
        var repository = await git.CreateRepositoryAsync("platform", default);
        var files = new Dictionary<string, string?>(StringComparer.Ordinal) { ["topic.yaml"] = Topic };
        var commit = await (await repository.CloneAsync(default)).CommitAndPushAsync(files, "Add a topic", default);
        var installer = await CreateNamespaceAdministratorAsync("team", "payments");
        values += "\nnamespaceScoped: true\nwatchNamespaces: [payments]";

        await DeployAsync("install", "team", values, installer);
        await AssertUpgradeStopsForOldOperationAsync(values, installer);
        var processes = await Task.WhenAll(StartAsync("reconciler", "team"), StartAsync("worker", "team"));
        await WaitForSourceAsync("Unreachable");
        Assert.Equal((200, "ok"), await processes[0].GetAsync("readyz?exclude=source"));
        Assert.Equal((200, "ok"), await processes[1].GetAsync("readyz"));

        await Task.WhenAll(
            DeployAsync("upgrade", "team", values, installer, $"--set=source.url={repository.GitUrl}"),
            RunJobAsync("team")
        );

        AssertIs($"'{commit}'", (await WaitForSourceAsync("RevisionInForce"))["commit"]);
        var reconciler = await GetAsync("apis/apps/v1/namespaces/team/statefulsets/gitopskafka-reconciler");
        AssertIs("1", reconciler["metadata"]!["generation"]);
        Assert.All(processes, process => Assert.DoesNotContain("forbidden", process.Log, StringComparison.Ordinal));
    }

    /// <returns>The kubeconfig of a service account that has all permissions in the namespaces and no others.</returns>
    private async Task<string> CreateNamespaceAdministratorAsync(params string[] namespaces)
    {
        var objects = namespaces.Select(name =>
            $$"""
                {apiVersion: v1, kind: Namespace, metadata: {name: {{name}} } }
                ---
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: installer, namespace: {{name}} } }
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: installer, namespace: {{name}} }
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: ServiceAccount, name: installer, namespace: {{namespaces[0]}} }]
                """
        );
        (await Cluster.Kubectl.ApplyAsync("---\n" + string.Join("\n---\n", objects), default)).EnsureSuccess();
        return await Cluster.WriteKubeconfigAsync(namespaces[0], "installer", default);
    }

    private Task<JsonNode> WaitForSourceAsync(string reason) =>
        Eventually.GetAsync(
            async () =>
            {
                var status = (await FindAsync(SourcePath("team")))?["status"];
                return status?["conditions"]?[0]?["reason"]?.ToString() == reason ? status : null;
            },
            $"the GitSource to report {reason}"
        );

    /// <summary>Runs a process with the environment of its StatefulSet, except for the paths of its volumes.</summary>
    private async Task<ProductProcess> StartAsync(string component, string @namespace)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Cluster.Folder, $"{@namespace}-{component}")).FullName;
        var settings = (await GetAsync($"api/v1/namespaces/{@namespace}/configmaps/gitopskafka-settings"))["data"]!;
        var workload = await GetAsync($"apis/apps/v1/namespaces/{@namespace}/statefulsets/gitopskafka-{component}");
        foreach (var variable in workload["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray())
            settings[variable!["name"]!.ToString()] = variable["value"]?.ToString() ?? @namespace;
        settings["SettingsDirectory"] = Directory.CreateDirectory(Path.Combine(folder, "settings")).FullName;
        settings["Bus__SpoolDirectory"] = Path.Combine(folder, "spool");
        settings["Git__CacheDirectory"] = Path.Combine(folder, "git");
        // A pod would read its namespace from its service account's volume.
        settings["LeaderElection__Namespace"] = @namespace;
        settings["Hooks__SecretFile"] = Path.Combine(folder, "no-hook-secret");
        var kubeconfig = await Cluster.WriteKubeconfigAsync(@namespace, $"gitopskafka-{component}", default);
        // Each file in the settings directory sets the key that it is named after.
        foreach (var (key, value) in settings.AsObject().Where(setting => setting.Key != "SettingsDirectory"))
            await File.WriteAllTextAsync(Path.Combine(folder, "settings", key), value!.ToString());
        var process = new ProductProcess(
            component,
            folder,
            $"--settings-directory={settings["SettingsDirectory"]}",
            $"--kubeconfig={kubeconfig}"
        );
        lock (_processes)
            _processes.Add(process);
        await process.StartWithoutReadinessAsync(default);
        return process;
    }

    /// <returns>The output of Helm, which ends with the notes of the chart.</returns>
    private async Task<string> DeployAsync(
        string command,
        string @namespace,
        string values,
        string kubeconfig,
        params string[] flags
    )
    {
        string[] target = [$"--namespace={@namespace}", $"--kubeconfig={kubeconfig}", "--values=-"];
        var run = await _chart.RunAsync(values, [command, "gitopskafka", HelmChart.Folder, .. target, .. flags]);
        output.WriteLine($"helm {command}: {run.Duration}\n{run.Error}{run.Output}");
        return run.EnsureSuccess().Output;
    }

    private Task UseLocalWebhookAsync(string configuration, string url) =>
        PatchAsync(
            configuration,
            $$"""
            [{"op":"add","path":"/webhooks/0/clientConfig","value":{"url":"{{url}}","caBundle":"{{Cluster.Ca.CaBundle}}"} }]
            """
        );

    private static string ConfigurationPath(string type) =>
        $"apis/admissionregistration.k8s.io/v1/{type}webhookconfigurations/gitopskafka";

    private static string SourcePath(string @namespace) =>
        $"apis/gitopskafka.io/v1alpha1/namespaces/{@namespace}/gitsources/platform";

    private async Task<JsonNode> GetAsync(string path) =>
        await FindAsync(path) ?? throw new InvalidOperationException($"{path} does not exist.");

    private async Task<JsonNode?> FindAsync(string path)
    {
        using var response = await Cluster.Http.GetAsync(new Uri(path, UriKind.Relative));
        if (response.StatusCode == HttpStatusCode.NotFound)
            return null;
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
    }

    private async Task PatchAsync(string path, string jsonPatch)
    {
        using var content = new StringContent(jsonPatch, Encoding.UTF8, "application/json-patch+json");
        using var response = await Cluster.Http.PatchAsync(new Uri(path, UriKind.Relative), content);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }
}
