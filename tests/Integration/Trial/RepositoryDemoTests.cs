using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Trial;

/// <summary>Tests <c>gitopskafka demo --serve --repository</c> as a user runs it.</summary>
public sealed class RepositoryDemoTests(ITestOutputHelper output)
{
    private const string Ready = "Everything is Ready in the simulation: ";

    private const string BackupWithoutImage = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaBackup
        metadata: {name: main, namespace: streaming}
        spec:
          clusterRef: {name: main}
          storage: {s3: {bucket: backups, region: eu-central-1, endpoint: "https://s3.example.com"}}
        """;

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Output_of_init_becomes_ready_without_Git()
    {
        await using var demo = new TrialDemo();
        var started = Stopwatch.GetTimestamp();

        (await demo.CliAsync("init")).EnsureSuccess();
        await demo.StartAsync();
        await demo.WaitForAsync(Ready + "3 resources");
        output.WriteLine($"Ready after {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        demo.Write("topics/refunds.yaml", DemoKubectl.Topic("refunds", 3));
        await demo.WaitForAsync(Ready + "4 resources");
        demo.Write("backup.yaml", BackupWithoutImage);
        await demo.WaitForAsync(Ready + "5 resources");

        var login = new Uri(demo.Printed("Open the console: "));
        using var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var anonymous = await browser.GetAsync(new Uri(login, "/commits"));
        Assert.Equal(HttpStatusCode.Unauthorized, anonymous.StatusCode);
        Assert.Matches("This is a simulation", await browser.GetStringAsync(login));
        Assert.Matches("This is a simulation", await browser.GetStringAsync(new Uri(login, "/commits")));
        await demo.StopAsync();
        Assert.False(Path.Exists(Path.Combine(demo.Root, ".git")));
    }

    [SkippableFact]
    public async Task Good_commit_bad_commit_and_denial_are_in_the_audit_log()
    {
        await using var demo = new TrialDemo();
        (await demo.CliAsync("init")).EnsureSuccess();
        demo.Commit();
        var entries = demo.ListEntries();
        await demo.StartAsync();
        await demo.WaitForAsync(Ready + "3 resources");
        AssertUntouched();

        demo.Write("topics/refunds.yaml", DemoKubectl.Topic("refunds", 3));
        var good = demo.Commit();
        await demo.WaitForAsync("change.applied +KafkaTopic/streaming/refunds");
        demo.Write("topics/returns.yaml", DemoKubectl.Topic("returns", 3, minInSync: 4));
        var bad = demo.Commit();
        entries = demo.ListEntries();
        await demo.WaitForAsync("revision.rejected");
        var denial = await demo.Kubectl.TryAsync("apply -f -", DemoKubectl.Topic("invoices", 3, minInSync: 4));

        Assert.Matches("(?s)denied the request.*min.insync.replicas", denial.Error);
        await demo.WaitForAsync("admission.denied +KafkaTopic/streaming/invoices");
        Assert.Equal("orders refunds", await demo.Kubectl.RunAsync("get gkt -o jsonpath={.items[*].metadata.name}"));
        var export = (await demo.CliAsync("audit export")).EnsureSuccess().Output;
        var events = Array.ConvertAll(export.Split('\n', StringSplitOptions.RemoveEmptyEntries), line =>
            Encoding.UTF8.GetString(JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64())
        );
        AssertEvent("change.requested", good);
        AssertEvent("change.applied", "refunds");
        AssertEvent("revision.rejected", bad);
        AssertEvent("admission.denied", "invoices");
        Assert.Matches("(?s)passed +admission.*failed +git", (await demo.CliAsync("check")).Output);
        await demo.StopAsync();
        AssertUntouched();

        // A comparison of collections would cut off the paths.
        void AssertUntouched()
        {
            var now = demo.ListEntries();
            var differences = entries.Except(now).Concat(now.Except(entries)).ToList();
            Assert.True(differences.Count == 0, string.Join('\n', differences));
        }

        void AssertEvent(string type, string text) =>
            Assert.Contains(events, line => Regex.IsMatch(line, type) && Regex.IsMatch(line, text));
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Installation_commands_explain_the_demo()
    {
        await using var demo = new TrialDemo();
        (await demo.CliAsync("init")).EnsureSuccess();
        await demo.StartAsync();
        File.Copy(demo.Printed("KUBECONFIG="), Path.Combine(demo.Root, "stale"));

        await AssertAsync("install", 0, "already running in the demo");
        await AssertAsync("install --export --image registry.example.com/gitopskafka", 0, "kind: StatefulSet");
        await AssertAsync("uninstall --delete-resources --dry-run", 0, "Nothing would change");
        await AssertAsync("uninstall --delete-resources --yes", 2, @"press Ctrl\+C");
        await AssertAsync("bootstrap --repo https://git.invalid/platform.git", 2, "demo --serve --repository");
        await demo.StopAsync();
        await AssertAsync("install --kubeconfig stale", 2, @"127\.0\.0\.1");

        async Task AssertAsync(string command, int exitCode, string pattern)
        {
            var run = await demo.CliAsync(command);
            Assert.Matches(pattern, run.Output + run.Error);
            Assert.Equal(exitCode, run.ExitCode);
        }
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Kubeconfig_serves_kubectl_and_the_commands()
    {
        await using var demo = new TrialDemo();
        (await demo.CliAsync("init")).EnsureSuccess();
        await demo.StartAsync();
        await demo.WaitForAsync(Ready);
        demo.Write("topics/refunds.yaml", DemoKubectl.Topic("refunds", 3));
        await demo.WaitForAsync(Ready + "4 resources");
        await Eventually.TrueAsync(async () => (await demo.CliAsync("status -A")).ExitCode == 0, "the health checks");

        string[] commands =
        [
            "get -A",
            "status -A",
            "plan . --with-kafka",
            "report main",
            "rebalance plan main",
            "suspend kafkatopic/orders",
            "resume kafkatopic/orders",
        ];
        foreach (var command in commands)
            Assert.DoesNotMatch("failed", (await demo.CliAsync(command)).EnsureSuccess().Error);
        Assert.EndsWith("NOT anchored\n", (await demo.CliAsync("audit verify")).Error, StringComparison.Ordinal);
        Assert.Matches("selects the demo", (await demo.CliAsync("run --repository .")).Error);
        Assert.Matches("selects the demo", (await demo.CliAsync("demo --cluster")).Error);
        var check = (await demo.CliAsync("check")).EnsureSuccess();
        Assert.Matches("(?s)is a simulation.*passed +admission.*passed +git", check.Output);
        Assert.Equal(1, (await demo.CliAsync("check --pre")).ExitCode);
        await demo.Kubectl.AssertTopicLifecycleAsync("main");
        Assert.Matches("partitions", await demo.Kubectl.RunAsync("explain kafkatopic.spec"));
        Assert.Matches("deletionProtection", (await demo.Kubectl.TryAsync("delete gkt orders")).Error);
        Assert.Matches("logged in", (await demo.Kubectl.TryAsync("get gkt --token=wrong")).Error);
        var mistyped = DemoKubectl.Topic("returns", 3) + "  partitons: 3\n";
        Assert.Matches("partitons", (await demo.Kubectl.TryAsync("apply -f -", mistyped)).Error);
        await demo.StopAsync();
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Every_sample_becomes_ready()
    {
        await using var demo = new TrialDemo();
        var resources = 0;
        foreach (var sample in Directory.GetFiles(Path.Combine(Checkout.Root, "manifests", "samples")))
        {
            var text = await File.ReadAllTextAsync(sample);
            resources += Regex.Count(text, "(?m)^kind: ");
            demo.Write(Path.GetFileName(sample), text);
        }

        await demo.StartAsync();

        await demo.WaitForAsync($"{Ready}{resources} resources");
        await demo.StopAsync();
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task No_server_in_a_manifest_is_contacted()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        await using var demo = new TrialDemo();
        string[] kinds = ["ExternalKafkaCluster", "ExternalKafkaConnect", "ExternalSchemaRegistry", "GitSource"];
        foreach (var kind in kinds)
        {
            var text = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "examples", $"{kind}.yaml"));
            var local = Regex.Replace(text, @"[\w-]+\.example\.com[\w:,.-]*", $"{server.LocalEndpoint}");
            demo.Write($"{kind}.yaml", local);
        }

        await demo.StartAsync();
        await demo.WaitForAsync(@"1 of 4 resources.*\n +GitSource/streaming/platform: NotSimulated");
        (await demo.CliAsync("plan . --with-kafka")).EnsureSuccess();
        (await demo.CliAsync("report -A")).EnsureSuccess();
        await demo.StopAsync();

        Assert.False(server.Pending());
    }
}
