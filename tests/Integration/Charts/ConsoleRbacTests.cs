using System.Net;
using GitOpsKafka.Tests.Support.Consoles;

namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>
/// Runs the console against a real API server, with the environment and the service account that the chart gives it.
/// </summary>
public sealed class ConsoleRbacTests(ITestOutputHelper output) : IAsyncLifetime
{
    /// <summary>Ada's group may view one namespace, Bob may only get topics, and the operators may view everything.</summary>
    private const string Objects = """
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: streaming}}
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: payments}}
        ---
        {apiVersion: v1, kind: ServiceAccount, metadata: {name: laptop, namespace: streaming}}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: topic-orders, namespace: streaming}
        spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: topic-invoices, namespace: payments}
        spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: readers, namespace: streaming}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-view}
        subjects: [{kind: Group, name: "oidc:streaming"}, {kind: ServiceAccount, name: laptop, namespace: streaming}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: getter, namespace: payments}
        rules: [{apiGroups: [gitopskafka.io], resources: [kafkatopics], verbs: [get]}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: getter, namespace: payments}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: getter}
        subjects: [{kind: User, name: bob@example.com}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: operators}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gitopskafka-view}
        subjects: [{kind: Group, name: "oidc:operators"}]
        """;

    private const string Topics = "api/v1/topics";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private readonly HelmChart _chart = new();
    private readonly HttpClient _http = new();
    private readonly List<ChildProcess> _processes = [];
    private readonly List<LoopbackPort> _ports = [];
    private ControlPlane? _cluster;
    private OidcIssuer? _issuer;

    private ControlPlane Cluster => _cluster!;

    private OidcIssuer Issuer => _issuer!;

    public async Task InitializeAsync()
    {
        var skipReason = TestDependencies.Current.ControlPlaneSkipReason;
        Skip.If(skipReason is not null, skipReason);
        _issuer = await OidcIssuer.StartAsync(TimeProvider.System);
        _cluster = await ControlPlane.StartAsync(default);
    }

    public async Task DisposeAsync()
    {
        foreach (var process in _processes)
        {
            output.WriteLine(process.ReadLogTail());
            await process.DisposeAsync();
        }

        if (_cluster is not null)
            await _cluster.DisposeAsync();
        if (_issuer is not null)
            await _issuer.DisposeAsync();
        _ports.ForEach(port => port.Dispose());
        _http.Dispose();
        _chart.Dispose();
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Bindings_decide_what_each_person_sees()
    {
        await InstallAsync("operators");
        await Cluster.Kubectl.WaitForCrdsAsync(default);
        (await Cluster.Kubectl.ApplyAsync(Objects, default)).EnsureSuccess();

        await Task.WhenAll(CheckClusterWideReleaseAsync(), CheckNamespacedReleaseAsync(), CheckLocalConsoleAsync());
    }

    private async Task CheckClusterWideReleaseAsync()
    {
        var (url, process) = await StartConsoleAsync("operators");

        Assert.Equal(HttpStatusCode.OK, await ProbeLikeGkeAsync(url));
        Assert.Equal("invoices orders", await ListTopicsAsync(url, TokenOf("olga@example.com", "operators")));
        Assert.Equal("orders", await ListTopicsAsync(url, TokenOf("ada@example.com", "streaming")));
        Assert.Equal("Forbidden", await ListTopicsAsync(url, TokenOf("bob@example.com")));
        Assert.Equal("Forbidden", await ListTopicsAsync(url, TokenOf("eve@example.com", "system:masters")));
        Assert.Equal("Unauthorized", await ListTopicsAsync(url, "none"));
        await Eventually.TrueAsync(
            async () =>
                (await GetAsync(new Uri(url, "api/v1/audit"), TokenOf("olga@example.com", "operators"))).Body.Contains(
                    "gitopskafka-events-reader has no client certificate yet",
                    StringComparison.Ordinal
                ),
            "the console to look for the credentials of the event cluster"
        );
        AssertNothingWasForbidden(process);

        (string Request, string Answer)[] permissions =
        [
            ("get configmaps/gitopskafka-audit-checkpoint", "yes"),
            ("get secrets/gitopskafka-events", "no"),
            ("patch kafkatopics.gitopskafka.io", "no"),
            ("impersonate serviceaccounts", "no"),
        ];
        foreach (var (request, answer) in permissions)
        {
            string[] account = ["-n", "operators", "--as=system:serviceaccount:operators:gitopskafka-console"];
            var run = await Cluster.Kubectl.RunAsync(default, ["auth", "can-i", .. request.Split(' '), .. account]);
            Assert.Equal((request, answer), (request, run.Output.Trim()));
        }
    }

    /// <summary>
    /// GKE's Ingress requests the path of a readiness probe on the serving port, or else <c>/</c>. It sends no
    /// credentials and follows no redirect.
    /// </summary>
    private async Task<HttpStatusCode> ProbeLikeGkeAsync(Uri servingPort)
    {
        var service = await ReadAsync("api/v1/namespaces/operators/services/gitopskafka-console");
        var deployment = await ReadAsync("apis/apps/v1/namespaces/operators/deployments/gitopskafka-console");
        var probe = deployment["spec"]!["template"]!["spec"]!["containers"]![0]!["readinessProbe"]!["httpGet"]!;
        var isOnServingPort = JsonNode.DeepEquals(probe["port"], service["spec"]!["ports"]![0]!["targetPort"]);
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        using var client = new HttpClient(handler);
        using var response = await client.GetAsync(new Uri(servingPort, isOnServingPort ? $"{probe["path"]}" : "/"));
        return response.StatusCode;
    }

    private async Task CheckNamespacedReleaseAsync()
    {
        await InstallAsync("team", "--set=namespaceScoped=true", "--set=watchNamespaces={streaming}");
        var (url, process) = await StartConsoleAsync("team");

        Assert.Equal("orders", await ListTopicsAsync(url, TokenOf("olga@example.com", "operators")));
        Assert.Equal("orders", await ListTopicsAsync(url, TokenOf("ada@example.com", "streaming")));
        Assert.Equal("Forbidden", await ListTopicsAsync(url, TokenOf("bob@example.com")));
        AssertNothingWasForbidden(process);
    }

    /// <summary>Runs <c>gitopskafka ui</c> for a user who may read only the GitOpsKafka kinds of one namespace.</summary>
    private async Task CheckLocalConsoleAsync()
    {
        var kubeconfig = await Cluster.WriteKubeconfigAsync("streaming", "laptop", default);
        string[] arguments = ["ui", "--port=0", "--namespace=streaming,payments", $"--kubeconfig={kubeconfig}"];
        var process = Start("ui", [Checkout.GetProgramPath("cli"), .. arguments], []);
        string? FindUrl() =>
            Array.Find(process.ReadLogTail().Split('\n'), line => line.StartsWith("http://", StringComparison.Ordinal));
        await process.WaitUntilAsync(_ => Task.FromResult(FindUrl() is not null), StartTimeout, default);
        var url = new Uri(FindUrl()!);
        var token = url.Query.Split('=')[1];

        await Eventually.TrueAsync(async () => await ListTopicsAsync(url, token) == "orders", "the topic to appear");
        await Eventually.TrueAsync(
            async () =>
                (await GetAsync(new Uri(url, "audit"), token)).Body.Contains("statefulsets", StringComparison.Ordinal),
            "the page to say why it has no audit log"
        );
        var page = (await GetAsync(new Uri(url, "/"), token)).Body;
        Assert.Contains("In the namespace payments, you may not list and watch", page, StringComparison.Ordinal);
        Assert.True(await process.StopAsync(TimeSpan.FromSeconds(20), default));
        Assert.Equal(0, process.ExitCode);
    }

    private async Task InstallAsync(string @namespace, params string[] flags)
    {
        var values = $$"""
            webhook: {enabled: false}
            console:
              enabled: true
              url: https://kafka.example.com
              allowCleartext: true
              oidc:
                issuerUrl: {{Issuer.Url}}
                clientId: {{OidcIssuer.ClientId}}
                publicClient: true
                usernameClaim: email
                groupsClaim: groups
                groupsPrefix: "oidc:"
                caCertificate: {{JsonValue.Create(Issuer.Ca.CertificatePem).ToJsonString()}}
            """;
        string[] target = [$"--namespace={@namespace}", "--create-namespace", $"--kubeconfig={Cluster.KubeconfigPath}"];
        var run = await _chart.RunAsync(
            values,
            ["install", "gitopskafka", HelmChart.Folder, "--values=-", .. target, .. flags]
        );
        run.EnsureSuccess();
    }

    /// <summary>Runs the process with the environment of its Deployment, except for paths and ports.</summary>
    private async Task<(Uri Url, ChildProcess Process)> StartConsoleAsync(string @namespace)
    {
        var settings = await ReadAsync($"api/v1/namespaces/{@namespace}/configmaps/gitopskafka-settings");
        var deployment = await ReadAsync($"apis/apps/v1/namespaces/{@namespace}/deployments/gitopskafka-console");
        var environment = settings["data"]!.AsObject().ToDictionary(entry => entry.Key, entry => (string?)entry.Value);
        foreach (var variable in deployment["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray())
            environment[variable!["name"]!.ToString()] = variable["value"]?.ToString() ?? @namespace;
        var folder = Directory.CreateDirectory(Path.Combine(Cluster.Folder, $"{@namespace}-console")).FullName;
        var keyFile = Path.Combine(folder, "session-key");
        await File.WriteAllTextAsync(keyFile, new string('k', 32));
        environment["Console__SessionKeyFile"] = keyFile;
        environment["Console__ScratchDirectory"] = folder;
        environment["SettingsDirectory"] = null;
        var (port, healthPort) = (LoopbackPort.Reserve(), LoopbackPort.Reserve());
        lock (_ports)
            _ports.AddRange(port, healthPort);
        string[] arguments =
        [
            Checkout.GetProgramPath("ui"),
            $"--listen={port.Address}",
            $"--health-port={healthPort}",
            $"--kubeconfig={await Cluster.WriteKubeconfigAsync(@namespace, "gitopskafka-console", default)}",
        ];

        var process = Start($"console-{@namespace}", arguments, environment);
        var readiness = new Uri($"http://{healthPort.Address}/readyz");
        await process.WaitUntilAsync(
            async token =>
                await healthPort.IsListeningAsync(token)
                && (await GetAsync(readiness, "none")).Status == HttpStatusCode.OK,
            StartTimeout,
            default
        );
        return (new Uri($"http://{port.Address}"), process);
    }

    private ChildProcess Start(string name, string[] arguments, Dictionary<string, string?> environment)
    {
        var logFile = Path.Combine(Cluster.Folder, $"{name}.log");
        var process = ChildProcess.Start(name, "dotnet", arguments, logFile, environment);
        lock (_processes)
            _processes.Add(process);
        return process;
    }

    private static void AssertNothingWasForbidden(ChildProcess process) =>
        Assert.DoesNotContain("forbidden", process.ReadLogTail(10_000), StringComparison.OrdinalIgnoreCase);

    private string TokenOf(string email, params string[] groups) =>
        Issuer.CreateToken(OidcIssuer.Claims(email, groups));

    /// <summary>Returns the topics in the response, or its status if the request failed.</summary>
    private async Task<string> ListTopicsAsync(Uri console, string token)
    {
        var (status, body) = await GetAsync(new Uri(console, Topics), token);
        string[] topics = ["invoices", "orders"];
        return status == HttpStatusCode.OK
            ? string.Join(' ', topics.Where(topic => body.Contains($"topic-{topic}", StringComparison.Ordinal)))
            : status.ToString();
    }

    private async Task<(HttpStatusCode Status, string Body)> GetAsync(Uri url, string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        request.Headers.Authorization = new("Bearer", token);
        using var response = await _http.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private async Task<JsonNode> ReadAsync(string path) =>
        JsonNode.Parse(await Cluster.Http.GetStringAsync(new Uri(path, UriKind.Relative)))!;
}
