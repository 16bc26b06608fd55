using GitOpsKafka.Tests.Integration.ExternalClusters;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>Tests renames, errors with secrets and outages on a real Connect worker, with the whole product.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ConnectorSafetyTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string FileSource = "org.apache.kafka.connect.file.FileStreamSourceConnector";
    private const string Secret = "opensesame4711";

    /// <summary>A connector that cannot generate its task until its file exists.</summary>
    private const string LateSource = """
        public class LateSource extends org.apache.kafka.connect.file.FileStreamSourceConnector {
            @Override
            public java.util.List<java.util.Map<String, String>> taskConfigs(int maxTasks) {
                var configs = super.taskConfigs(maxTasks);
                if (!new java.io.File(configs.get(0).get("file")).exists())
                    throw new IllegalStateException("the file does not exist");
                return configs;
            }
        }
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    [SkippableFact]
    public Task Renamed_resource_keeps_its_connector_and_the_plan_warns_about_a_new_name() =>
        RunAsync("renamers", async (connect, team, service) =>
        {
            var file = connect.Write("lines", "");
            var config = new Dictionary<string, string>
            {
                ["connector.class"] = FileSource,
                ["file"] = file,
                ["topic"] = "feed",
                ["login"] = Secret,
            };
            await connect.PutAsync("feed", config);
            var settings = $"config: {{file: {file}, topic: feed}}";
            var imported = $"{settings}, connectorName: feed, preservedConfig: [login]";
            await team.PushAsync(service + Connector(team, "feed", imported));
            await WaitForAsync(team, "feed", "Ready", "ConnectorReady");

            var replacing = await PlanAsync(service + Connector(team, "orders", settings), "skipped-records");
            Assert.Equal(3, replacing.ExitCode);
            Assert.Contains("delete connector feed and the only copy of login", replacing.Output);
            Assert.Contains("orders starts over without its offsets", replacing.Output);
            var renamed = service + Connector(team, "orders", imported);
            Assert.NotEqual(3, (await PlanAsync(renamed, "skipped-records,data-loss,availability")).ExitCode);

            await team.PushAsync(renamed);
            await WaitForAsync(team, "orders", "Ready", "ConnectorReady");
            await team.WaitForDeletionAsync("KafkaConnector/feed");
            Assert.Equal(["feed"], await connect.ListAsync());
            Assert.Equal(Secret, (await connect.GetConfigAsync("feed"))["login"]);
        });

    [SkippableFact]
    public Task Resolved_secret_is_in_no_event_log_status_or_plan() =>
        RunAsync("leakers", async (connect, team, service) =>
        {
            var reference = $"'${{file:{connect.Write("secrets", $"login={Secret}")}:login}}'";
            var common = $"file: {connect.Write("lines", "")}, topic: leaks";
            string Manifests(string acks) =>
                service
                + Connector(team, "rejected", $"config: {{{common}, batch.size: {reference}}}")
                + Connector(team, "task", $"config: {{{common}, producer.override.acks: {acks}}}")
                + Connector(
                    team,
                    "start",
                    $"config: {{{common}, topic.creation.default.partitions: 1, "
                        + $"topic.creation.default.replication.factor: {reference}}}"
                );

            await team.PushAsync(Manifests(reference));
            Assert.Contains("batch.size", await WaitForAsync(team, "rejected", "Stalled", "RefusedByKafka"));
            Assert.Contains("ConfigException", await WaitForAsync(team, "task", "Stalled", "ConnectorFailed"));
            Assert.Contains("ConfigException", await WaitForAsync(team, "start", "Stalled", "ConnectorFailed"));
            Assert.Contains(Secret, await connect.GetStatusAsync("task"));
            Assert.Contains(Secret, await connect.GetStatusAsync("start"));
            List<string> reported =
            [
                await team.KubectlAsync("get", "kafkaconnectors,gitsources,events", "-A", "-o", "json"),
                $"{await PlanAsync(Manifests(reference), "unknown")}",
                $"{await RunCliAsync(null, "status", "-A")}",
            ];

            // The old failure of the task outlives the reference for a moment.
            await team.PushAsync(Manifests("all"));
            await WaitForAsync(team, "task", "Ready", "ConnectorReady");
            Assert.Contains(team.Events, published => published is PlatformEvent.ChangeFailed);
            reported.AddRange(
                team.Events.Select(data => JsonSerializer.Serialize(data, data.GetType(), ResourceJson.Options))
            );
            reported.AddRange(
                await team.KubectlAsync("get", "events", "-o", "json"),
                Platform.Worker.Log,
                Platform.Reconciler.Log
            );
            Assert.All(reported, text => Assert.DoesNotContain(Secret, text));
        });

    [SkippableFact]
    public Task Status_follows_missing_tasks_and_an_outage() =>
        RunOnPlatformAsync(async () =>
        {
            using var plugins = new TempFolder("plugins");
            await CompileLateSourceAsync(plugins);
            await RunAsync(
                "watchers",
                async (connect, team, service) =>
                {
                    var settings = $"config: {{file: {plugins.File("lines")}, topic: late}}";
                    await team.PushAsync(service + Connector(team, "late", settings, "LateSource"));
                    await WaitForAsync(team, "late", "Ready", "NoTasks");
                    await File.WriteAllTextAsync(plugins.File("lines"), "");
                    Assert.Contains("with 1 task", await WaitForAsync(team, "late", "Ready", "ConnectorReady"));

                    await connect.KillAsync();
                    await WaitForAsync(team, "late", "Ready", "ConnectUnreachable");
                    var live = (await team.FindAsync("KafkaConnector/late"))!;
                    Assert.Equal("Unknown", GetConditionStatus(live, "Ready"));
                    Assert.DoesNotContain("RUNNING", $"{live.At("status")}");

                    await connect.RestartAsync();
                    Assert.Contains("with 1 task", await WaitForAsync(team, "late", "Ready", "ConnectorReady"));
                },
                plugins.Path
            );
        });

    private static string Connector(ExternalTeam team, string name, string spec, string plugin = FileSource) =>
        team.Manifest(
            "KafkaConnector",
            name,
            $"connectRef: {{kind: ExternalKafkaConnect, name: legacy}}, class: {plugin}, {spec}"
        );

    private async Task CompileLateSourceAsync(TempFolder folder)
    {
        var kafka = Platform.Kafka.Distribution;
        var compiler = Path.Combine(Path.GetDirectoryName(kafka.Java)!, "javac");
        Skip.IfNot(File.Exists(compiler), "javac is not installed");
        await File.WriteAllTextAsync(folder.File("LateSource.java"), LateSource);
        Directory.CreateDirectory(folder.File("META-INF/services"));
        await File.WriteAllTextAsync(
            folder.File("META-INF/services/org.apache.kafka.connect.source.SourceConnector"),
            "LateSource"
        );
        string[] arguments = ["-cp", Path.Combine(kafka.Home, "libs", "*"), folder.File("LateSource.java")];
        (await ToolRun.RunAsync(compiler, arguments, default)).EnsureSuccess();
    }

    /// <param name="test">Gets the manifest of the ExternalKafkaConnect as its last argument.</param>
    private Task RunAsync(
        string @namespace,
        Func<PlainConnect, ExternalTeam, string, Task> test,
        string? plugins = null
    ) =>
        RunOnPlatformAsync(async () =>
        {
            await using var connect = new PlainConnect(Platform.Kafka, plugins);
            using var ca = new CertificateAuthority("connect");
            await using var gateway = await ApiGateway.StartAsync(ca);
            gateway.Backend = connect.Url;
            await using var team = await ExternalTeam.CreateAsync(Platform, @namespace);
            await team.SetSecretAsync(
                new Dictionary<string, string>
                {
                    ["ca.crt"] = ca.CertificatePem,
                    ["username"] = PlainConnect.User,
                    ["password"] = PlainConnect.Password,
                }
            );
            var service = team.Manifest(
                "ExternalKafkaConnect",
                "legacy",
                $"connection: {{url: '{gateway.Url}', tls: {{caSecretRef: {{name: legacy, key: ca.crt}}}}, "
                    + "authentication: {type: basic, secretRef: {name: legacy}}}, mode: Manage, allowDeletion: true"
            );
            await connect.WaitUntilReadyAsync();
            await test(connect, team, service);
        });

    private async Task<string> WaitForAsync(ExternalTeam team, string connector, string type, string reason)
    {
        var message = await team.WaitForAsync($"KafkaConnector/{connector}", type, reason, Timeout);
        Output.WriteLine($"{connector} {type} {reason}: {message}");
        return message;
    }

    private Task<ToolRun> PlanAsync(string manifests, string failOn) =>
        RunCliAsync(manifests, "plan", "-", "--with-kafka", "--prune", "--source", "platform", "--fail-on", failOn);

    private async Task<ToolRun> RunCliAsync(string? input, params string[] arguments)
    {
        string[] command = [Checkout.GetProgramPath("cli"), .. arguments, "--kubeconfig", Platform.Kubeconfig];
        var run = await ToolRun.RunAsync("dotnet", command, default, input: input);
        Output.WriteLine($"$ gitopskafka {string.Join(' ', arguments)}\n{run.Output}{run.Error}");
        return run;
    }
}
