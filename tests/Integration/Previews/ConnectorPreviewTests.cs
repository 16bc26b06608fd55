using System.Net.Http.Json;
using GitOpsKafka.Tests.Integration.ExternalServices;

namespace GitOpsKafka.Tests.Integration.Previews;

/// <summary>Compares each plan with what real Kafka Connect does when it receives the write afterward.</summary>
[Trait("Category", "Soak")]
public sealed class ConnectorPreviewTests(ITestOutputHelper output)
{
    private const string External = "ExternalKafkaConnect";
    private const string Managed = "KafkaConnect";
    private const string FileSource = "org.apache.kafka.connect.file.FileStreamSourceConnector";
    private const string Trust = "--trust-connector-config";
    private const string Secret = "opensesame-4711";

    private readonly PlanRunner _plan = new(output);

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Plan_predicts_the_response_of_Connect(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka(version));
        await using var connect = new PlainConnect(broker, requiresLogin: false);
        await connect.WaitUntilReadyAsync();
        _plan.Has(ExternalServer(connect, "Manage"));
        _plan.Has(PlanRunner.Manifest(Managed, "shop", new { clusterRef = new { name = "orders" } }));

        foreach (var kind in new[] { External, Managed })
            await AssertNewConnectorsAsync(connect, kind);
        await AssertReferencesAsync(connect);
        await AssertPreservedValuesAsync(connect);
        await AssertMirrorAsync(connect);

        _plan.Has(ExternalServer(connect, "Observe"), "platform");
        var invalid = Connector(External, "invalid", Config("many"));
        Assert.False((await PlanAsync(connect, [ExternalServer(connect, "Manage"), invalid])).IsAccepted);
    }

    private static Dictionary<string, string> Config(string batchSize, string topic = "letters") =>
        new()
        {
            ["file"] = "letters.txt",
            ["topic"] = topic,
            ["batch.size"] = batchSize,
        };

    private static object ExternalServer(PlainConnect connect, string mode) =>
        PlanRunner.Manifest(External, "shop", new { connection = new { url = connect.Url }, mode });

    private static object Connector(
        string kind,
        string name,
        Dictionary<string, string> config,
        string plugin = FileSource,
        string[]? preserved = null
    )
    {
        var spec = new Dictionary<string, object>
        {
            ["connectRef"] = new { kind, name = "shop" },
            ["class"] = plugin,
            ["config"] = config,
        };
        if (preserved is not null)
            spec["preservedConfig"] = preserved;
        return PlanRunner.Manifest("KafkaConnector", name, spec);
    }

    private static async Task<(bool IsAccepted, string Text)> WriteAsync(
        PlainConnect connect,
        string name,
        Dictionary<string, string> config,
        string plugin = FileSource
    )
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = connect.Url };
        var body = new Dictionary<string, string>(config) { ["connector.class"] = plugin };
        using var response = await http.PutAsJsonAsync($"connectors/{name}/config", body);
        return (response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private static async Task<List<string>> SnapshotAsync(PlainConnect connect)
    {
        var state = new List<string>();
        foreach (var name in await connect.ListAsync())
            state.AddRange((await connect.GetConfigAsync(name)).Select(setting => $"{name} {setting}"));
        return state;
    }

    private async Task AssertNewConnectorsAsync(PlainConnect connect, string kind)
    {
        (string Plugin, Dictionary<string, string> Config, string Error)[] cases =
        [
            (FileSource, Config("many"), "batch.size: Invalid value many"),
            (FileSource, new() { ["file"] = "letters.txt" }, "topic: Missing required configuration"),
            (FileSource, new(Config("1")) { ["value.converter"] = "com.example.Absent" }, "value.converter"),
            ("com.example.AbsentConnector", Config("1"), "no connector plugin com.example.AbsentConnector"),
            (FileSource, Config("1"), ""),
        ];
        var name = kind == External ? "external" : "managed";
        foreach (var (plugin, config, error) in cases)
        {
            var plan = await PlanAsync(connect, [Connector(kind, name, config, plugin)]);

            Assert.Equal((await WriteAsync(connect, name, config, plugin)).IsAccepted, plan.IsAccepted);
            Assert.Equal(error.Length == 0, plan.IsAccepted);
            Assert.Contains(error, plan.Rejections);
        }
    }

    private async Task AssertReferencesAsync(PlainConnect connect)
    {
        var reference = $"${{file:{connect.Write("secrets", $"word={Secret}")}:word}}";
        var (invalid, valid) = (Config(reference), Config("1", topic: reference));

        var withheld = await PlanAsync(connect, [Connector(External, "secret", invalid)]);
        var trusted = await PlanAsync(connect, [Connector(External, "secret", invalid)], Trust);
        var independent = await PlanAsync(connect, [Connector(External, "secret", Config("many", reference))]);

        Assert.Contains(Trust, withheld.Unchecked);
        Assert.Contains("the validation failed for batch.size", trusted.Rejections);
        Assert.Contains("Invalid value many", independent.Rejections);
        Assert.Null((await PlanAsync(connect, [Connector(External, "secret", valid)])).IsAccepted);
        Assert.True((await PlanAsync(connect, [Connector(External, "secret", valid)], Trust)).IsAccepted);
        Assert.Contains(Secret, (await WriteAsync(connect, "secret", invalid)).Text);
        Assert.True((await WriteAsync(connect, "secret", valid)).IsAccepted);
    }

    /// <summary>The preserved value is unused until the manifest adds a transform that needs a Boolean there.</summary>
    private async Task AssertPreservedValuesAsync(PlainConnect connect)
    {
        const string Key = "transforms.wrap.replace.null.with.default";
        var declared = new Dictionary<string, string> { ["file"] = "letters.txt" };
        var transformed = new Dictionary<string, string>(declared)
        {
            ["transforms"] = "wrap",
            ["transforms.wrap.type"] = "org.apache.kafka.connect.transforms.ReplaceField$Value",
        };
        var values = new Dictionary<string, string> { ["topic"] = "letters", [Key] = Secret };
        Assert.True((await WriteAsync(connect, "kept", new(declared.Concat(values)))).IsAccepted);
        object Kept(Dictionary<string, string> config) =>
            Connector(External, "kept", config, preserved: ["topic", Key]);
        _plan.Has(Kept(declared), "platform", new { state = "RUNNING" });

        var valid = await PlanAsync(connect, [Kept(new(declared) { ["batch.size"] = "5" })], Trust);
        var withheld = await PlanAsync(connect, [Kept(transformed)]);
        var trusted = await PlanAsync(connect, [Kept(transformed)], Trust);

        Assert.True(valid.IsAccepted);
        Assert.Null(withheld.IsAccepted);
        Assert.Contains(Key, trusted.Rejections);
        Assert.Contains(Secret, (await WriteAsync(connect, "kept", new(transformed.Concat(values)))).Text);
    }

    private async Task AssertMirrorAsync(PlainConnect connect)
    {
        static object Mirror(string seconds) =>
            PlanRunner.Manifest(
                "KafkaMirror",
                "legacy",
                new
                {
                    connectRef = new { name = "shop" },
                    sourceRef = new { name = "old" },
                    topics = new { include = new List<string> { "orders" } },
                    config = new Dictionary<string, string> { ["refresh.topics.interval.seconds"] = seconds },
                }
            );

        Assert.Contains("may reject", (await PlanAsync(connect, [Mirror("5")])).Unchecked);
        _plan.Has(Mirror("5"), "platform", new { connection = new { revision = "1a", target = "orders" } });

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var plugins = await http.GetStringAsync(new Uri(connect.Url, "connector-plugins"));
        if (!plugins.Contains("MirrorSourceConnector", StringComparison.Ordinal))
        {
            Assert.Contains("no connector plugin", (await PlanAsync(connect, [Mirror("6")])).Rejections);
            return;
        }

        Assert.Null((await PlanAsync(connect, [Mirror("6")])).IsAccepted);
        Assert.Contains("Invalid value often", (await PlanAsync(connect, [Mirror("often")])).Rejections);
    }

    private async Task<PlanResult> PlanAsync(PlainConnect connect, object[] manifests, params string[] options)
    {
        var before = await SnapshotAsync(connect);
        var result = await _plan.RunAsync(
            manifests,
            [$"--kafka-bootstrap={Managed}/shop/shop={connect.Url}", .. options]
        );
        Assert.Equal(before, await SnapshotAsync(connect));
        Assert.DoesNotContain(Secret, result.Text);
        return result;
    }
}
