using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Tests the mode Observe, and what the CLI shows about an external cluster.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalObserveTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.Mtls;
    private const string Ledger = "KafkaTopic/ledger";
    private const string Auditor = "KafkaUser/auditor";

    /// <summary>The broker would create a missing topic if a request for metadata allowed that.</summary>
    private static readonly Dictionary<string, string> AutoCreation = new() { ["auto.create.topics.enable"] = "true" };

    [SkippableFact]
    public Task Drift_is_reported_and_the_metadata_log_gets_no_record() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync(settings: AutoCreation);
            var tools = new KafkaTools(kafka.Broker);
            await tools.TopicsAsync("--create", "--topic", "ledger", "--config", "retention.ms=3600000");
            await tools.AllowAsync("User:auditor", ["Read"], "--topic", "ledger");
            var before = await tools.ReadMetadataRecordsAsync();
            await using var team = await CreateAsync(Platform, "observers");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var manifests =
                team.Cluster(kafka.Spec(Listener, Legacy), "mode: Observe, allowDeletion: true")
                + team.Topic("ledger", "partitions: 1, config: {retention.ms: 3600000}")
                + team.User("auditor", $"principal: 'User:auditor', {Acl("ledger", "Read")}");

            await team.PushAsync(manifests);
            await team.WaitForAsync(Ledger, "Ready", "Observed");
            await team.WaitForAsync(Auditor, "Ready", "Observed");
            Assert.Equal("", (await PlanAsync(manifests)).EnsureSuccess().Output.Trim());

            await SetRetentionAsync(tools, 60_000);
            await AssertDriftIsReportedAsync(team, manifests);

            await team.PushAsync(
                manifests + team.Topic("missing") + team.User("new", "authentication: {type: scram-sha-512}")
            );
            await team.WaitForAsync("KafkaTopic/missing", "Stalled", "TopicNotFound");
            await team.WaitForAsync("KafkaUser/new", "Blocked", "DriftReportOnly");
            Assert.Null(await team.FindAsync("Secret/new"));

            await SetRetentionAsync(tools, 3_600_000);
            await team.WaitForUnblockedAsync(Ledger);
            await team.PruneAsync();
            await team.WaitForDeletionAsync(LegacyCluster);

            var added = (await tools.ReadMetadataRecordsAsync()).Skip(before.Count).ToList();
            Output.WriteLine($"{before.Count} records before, and then:\n{string.Join('\n', added)}");
            Assert.Collection(
                added,
                record => Assert.Contains("\"retention.ms\",\"value\":\"60000\"", record),
                record => Assert.Contains("\"retention.ms\",\"value\":\"3600000\"", record)
            );
        });

    private async Task AssertDriftIsReportedAsync(ExternalTeam team, string manifests)
    {
        Assert.Contains("kafka.config[retention.ms]", await team.WaitForAsync(Ledger, "Blocked", "DriftReportOnly"));
        var drift = await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
            detected => detected.Resource.Namespace == team.Namespace,
            "the drift in the audit log"
        );
        Assert.Matches("retention.ms.*\"60000\".*\"3600000\"", Assert.Single(drift.Deltas).ToString());

        var plan = await PlanAsync(manifests);
        Assert.Equal(1, plan.ExitCode);
        Assert.Contains("kafka.config[retention.ms]", plan.Output);
        var status = await RunCliAsync(null, "status", "kafkatopic/ledger", "-n", team.Namespace);
        Assert.Matches("(?s)DriftReportOnly in KafkaTopic/observers/ledger.*remedy:", status.Output);
        var list = await RunCliAsync(null, "get", "externalkafkaclusters", "-n", team.Namespace);
        Assert.Matches(@"legacy\s", list.EnsureSuccess().Output);
        Assert.Matches(@"legacy\s+Observe\s+\S{22}\s+1\s", await team.KubectlAsync("get", "gkek"));
    }

    private static Task<string> SetRetentionAsync(KafkaTools tools, int milliseconds) =>
        tools.ConfigsAsync("--alter", "--topic", "ledger", "--add-config", $"retention.ms={milliseconds}");

    private Task<ToolRun> PlanAsync(string manifests) =>
        RunCliAsync(manifests, "plan", "-", "--with-kafka", "--source", "platform");

    private async Task<ToolRun> RunCliAsync(string? input, params string[] arguments)
    {
        string[] command = [Checkout.GetProgramPath("cli"), .. arguments, "--kubeconfig", Platform.Kubeconfig];
        var run = await ToolRun.RunAsync("dotnet", command, default, input: input);
        Output.WriteLine($"$ gitopskafka {string.Join(' ', arguments)}\n{run.Output}{run.Error}");
        return run;
    }
}
