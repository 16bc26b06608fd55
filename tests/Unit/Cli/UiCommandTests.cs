using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Ui;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class UiCommandTests : IDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    private readonly CliHarness _cli = new();
    private readonly Permissions _permissions = new();
    private readonly SimulatedKubernetes _kubernetes;
    private readonly CancellationTokenSource _stop = new();
    private readonly StringWriter _error = new();
    private readonly PrintedText _output = new();

    public UiCommandTests()
    {
        _kubernetes = new SimulatedKubernetes(_cli.Time, new Random(1));
        _cli.Environment.Clear();
    }

    [Fact]
    public async Task Console_requires_the_printed_token_and_a_loopback_host()
    {
        var run = RunAsync("ui", "--port=0");
        var login = await ReadUrlAsync(run);
        var api = new Uri(login, "/api/v1/commits");
        using var browser = new HttpClient();
        using var other = new HttpClient();

        using var page = await browser.GetAsync(new Uri(login, $"/commits{login.Query}&q=orders"));

        Assert.Equal("127.0.0.1", login.Host);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.Equal("/commits?q=orders", page.RequestMessage!.RequestUri!.PathAndQuery);
        Assert.Contains("default-src 'self'", page.Headers.ToString(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(browser, api));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, await StatusAsync(browser, api, HttpMethod.Post));
        foreach (var url in new[] { "/", "/?token=", "/?token=guess", "/api/v1/live", "/api/v1/commits", "/missing" })
            Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync(other, new Uri(login, url)));
        other.DefaultRequestHeaders.Authorization = new("Bearer", login.Query.Split('=')[1]);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(other, api));
        other.DefaultRequestHeaders.Host = "localhost:9000";
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(other, api));
        other.DefaultRequestHeaders.Host = $"localhost.example.com:{login.Port}";
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await StatusAsync(other, api));

        // An open stream must not delay the exit.
        using var stream = await browser.GetAsync(
            new Uri(login, "/api/v1/live"),
            HttpCompletionOption.ResponseHeadersRead
        );
        await _stop.CancelAsync();
        Assert.Equal(0, await run.WaitAsync(Deadline));
    }

    [Fact]
    public async Task Console_shows_the_permitted_namespace_and_says_what_is_missing()
    {
        _permissions.Rule = (_, type, @namespace) => @namespace == "streaming" && type.Group == ResourceKinds.Group;
        await ApplyTopicAsync("streaming", "orders");
        await ApplyTopicAsync("payments", "invoices");
        var run = RunAsync("ui", "--port=0");
        var login = await ReadUrlAsync(run);
        using var browser = new HttpClient();
        await StatusAsync(browser, login);

        var topics = await ReadUntilAsync(browser, new Uri(login, "/topics"), "/topics/streaming/orders");

        Assert.DoesNotContain("invoices", topics, StringComparison.Ordinal);
        Assert.Contains("shows the resources in the namespace streaming", topics, StringComparison.Ordinal);
        Assert.Matches("In the namespace streaming, you may not list and watch [a-z, ]*pods", topics);
        await ReadUntilAsync(browser, new Uri(login, "/audit"), "GitOpsKafka is not installed");
        await _stop.CancelAsync();
        Assert.Equal(0, await run.WaitAsync(Deadline));
    }

    [Fact]
    public async Task Namespaces_are_searched_if_the_user_may_list_them()
    {
        _permissions.Rule = (verb, type, @namespace) =>
            type == ResourceType.Namespaces || @namespace is "a" or "c" || (@namespace == "b" && verb == "list");
        foreach (var name in new[] { "a", "b", "c" })
        {
            var metadata = new JsonObject { ["name"] = name };
            _cli.Kubernetes.Add(KubeObject.Of(ResourceType.Namespaces, new JsonObject { ["metadata"] = metadata }));
        }

        using var kubernetes = new KubernetesAccess(_cli.Kubernetes, () => "default") { Diagnostics = _permissions };
        var watches = await new WatchPermissions(kubernetes).FindAsync(null, CancellationToken.None);

        Assert.All(watches.Scopes, scope => Assert.Equal("a,c", scope.Namespace));
        Assert.EndsWith("in the namespaces a, c.", Assert.Single(watches.Problems).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("a,b")]
    public async Task User_with_all_permissions_gets_no_notice(string? namespaces)
    {
        var watches = await new WatchPermissions(Connect()).FindAsync(namespaces, CancellationToken.None);

        Assert.All(watches.Scopes, scope => Assert.Equal(namespaces, scope.Namespace));
        Assert.Empty(watches.Problems);
    }

    [Fact]
    public async Task Command_fails_without_any_permission_or_with_an_unusable_port()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        Assert.Equal(2, await RunAsync("ui", $"--port={((IPEndPoint)listener.LocalEndpoint).Port}"));
        Assert.Equal(2, await RunAsync("ui", "--port=70000"));
        _permissions.Rule = (_, _, _) => false;
        Assert.Equal(2, await RunAsync("ui", "--port=0"));

        Assert.Matches(
            "(?s)cannot listen on port.*expected a number.*any GitOpsKafka resource in the namespace streaming",
            _error.ToString()
        );
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _output.Dispose();
        _cli.Dispose();
    }

    private KubernetesAccess Connect() => new(_kubernetes, () => "streaming") { Diagnostics = _permissions };

    private Task<int> RunAsync(params string[] arguments)
    {
        var console = new CliConsole(_output, TextWriter.Synchronized(_error));
        var services = _cli.CreateServices(console) with { Kubernetes = _ => Connect() };
        return CommandRunner.InvokeAsync(arguments, services, _stop.Token);
    }

    private async Task<Uri> ReadUrlAsync(Task<int> run)
    {
        var printed = _output.Texts.Reader.ReadAsync(_stop.Token).AsTask();
        Assert.True(await Task.WhenAny(printed, run).WaitAsync(Deadline) == printed, _error.ToString());
        return new Uri((await printed).Trim());
    }

    private Task ApplyTopicAsync(string @namespace, string name) =>
        ApplyAsync(
            ResourceKinds.Topics,
            $$"""
            {"metadata": {"namespace": "{{@namespace}}", "name": "{{name}}"},
             "spec": {"clusterRef": {"name": "main"}, "partitions": 1, "replicationFactor": 1} }
            """
        );

    private async Task ApplyAsync(ResourceType type, string json)
    {
        var node = JsonNode.Parse(json)!;
        (node["apiVersion"], node["kind"]) = (type.ApiVersion, type.Kind);
        await _kubernetes.ApplyAsync(KubeObject.Of(type, node), new ApplyOptions("test", Force: true), _stop.Token);
    }

    private static async Task<string> ReadUntilAsync(HttpClient client, Uri url, string text)
    {
        using var deadline = new CancellationTokenSource(Deadline);
        while (true)
        {
            var page = await client.GetStringAsync(url);
            if (page.Contains(text, StringComparison.Ordinal))
                return page;
            Assert.False(deadline.IsCancellationRequested, page);
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, CancellationToken.None);
        }
    }

    private static async Task<HttpStatusCode> StatusAsync(HttpClient client, Uri url, HttpMethod? method = null)
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Get, url);
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        return response.StatusCode;
    }

    private sealed class PrintedText : StringWriter
    {
        public Channel<string> Texts { get; } = Channel.CreateUnbounded<string>();

        public override void Write(string? value) => Texts.Writer.TryWrite(value ?? "");
    }

    private sealed class Permissions : IKubernetesDiagnostics
    {
        /// <summary>Takes the verb, the type and the namespace.</summary>
        public Func<string, ResourceType, string, bool> Rule { get; set; } = (_, _, _) => true;

        public Task<bool> IsAllowedAsync(
            string verb,
            ResourceType type,
            string @namespace,
            CancellationToken cancellationToken
        ) => Task.FromResult(Rule(verb, type, @namespace));

        public Task<string> GetVersionAsync(CancellationToken cancellationToken) => throw Unexpected.Call();

        public Task<string> GetMetricsAsync(ObjectKey pod, int port, CancellationToken cancellationToken) =>
            throw Unexpected.Call();
    }
}
