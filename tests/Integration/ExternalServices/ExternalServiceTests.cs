using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using GitOpsKafka.Tests.Integration.Schemas;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>Adopts a real Connect worker and a real registry behind an HTTPS gateway, with the whole product.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalServiceTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string ConnectKind = "ExternalKafkaConnect";
    private const string RegistryKind = "ExternalSchemaRegistry";
    private const string Feed = "KafkaConnector/feed";
    private const string Orders = "Schema/orders-value";
    private const string FileSource = "org.apache.kafka.connect.file.FileStreamSourceConnector";
    private const string PreservedValue = "opensesame-4711";
    private const string Text = """{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}""";
    private const string Extended =
        """{"type":"record","name":"Order","fields":[{"name":"id","type":"string"},{"name":"n","type":"int","default":0}]}""";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    [SkippableFact]
    public Task Connector_is_observed_adopted_and_deleted() =>
        RunOnPlatformAsync(async () =>
        {
            await using var connect = new PlainConnect(Platform.Kafka);
            using var ca = new CertificateAuthority("connect");
            await using var gateway = await ApiGateway.StartAsync(ca);
            await using var team = await ExternalTeam.CreateAsync(Platform, "integrators");
            var file = connect.Write("lines", "");
            gateway.Backend = connect.Url;
            await connect.WaitUntilReadyAsync();
            await connect.PutAsync("feed", FeedConfig(file, "feed"));
            await connect.PutAsync("foreign", FeedConfig(file, "foreign"));

            var feed = Connector(
                team,
                "feed",
                $"config: {{file: {file}, topic: feed}}, preservedConfig: [batch.size, login]"
            );
            var observing = Service(team, ConnectKind, gateway, "basic", "mode: Observe") + feed;
            await SetLoginAsync(team, ca, "wrong");
            await team.PushAsync(observing);
            await WaitForAsync(team, $"{ConnectKind}/legacy", "Ready", "AuthenticationFailed");
            await SetLoginAsync(team, ca, PlainConnect.Password);
            await WaitForAsync(team, $"{ConnectKind}/legacy", "Ready", "Connected");
            await WaitForAsync(team, Feed, "Ready", "ConnectorReady");
            Assert.Equal("", (await PlanAsync(observing)).EnsureSuccess().Output.Trim());
            await connect.PutAsync("feed", FeedConfig(file, "manual"));
            await WaitForAsync(team, Feed, "Blocked", "DriftReportOnly");
            Assert.Contains("connect.config[topic]", (await PlanAsync(observing)).Output);
            Assert.All(gateway.Requests, request => Assert.Equal("GET", request.Method));

            var reference = $"${{file:{connect.Write("names", "topic=resolved")}:topic}}";
            var managing = Service(team, ConnectKind, gateway, "basic", "allowDeletion: true") + feed;
            await team.PushAsync(
                managing
                    + Connector(team, "new", $"config: {{file: {file}, topic: '{reference}'}}")
                    + Connector(team, "invalid", $"config: {{file: {file}}}")
            );
            await WaitForAsync(team, "KafkaConnector/new", "Ready", "ConnectorReady");
            await WaitForAsync(team, "KafkaConnector/invalid", "Blocked", "RefusedByKafka");
            await team.WaitForUnblockedAsync(Feed);
            await Eventually.TrueAsync(
                async () => (await connect.GetConfigAsync("feed"))["topic"] == "feed",
                "the correction"
            );
            Assert.Equal(PreservedValue, (await connect.GetConfigAsync("feed"))["login"]);
            Assert.Equal(reference, (await connect.GetConfigAsync("new"))["topic"]);
            await AssertCliShowsAsync(team, ConnectKind, Feed);
            AssertNotReported(team, await team.KubectlAsync("get", "kafkaconnectors,events", "-o", "json"));

            await team.PushAsync(Service(team, ConnectKind, gateway, "basic", "allowDeletion: true"));
            // Only Kafka Connect has the preserved keys.
            await WaitForAsync(team, Feed, "Blocked", "ApprovalRequired");
            await team.KubectlAsync("annotate", Feed, "gitopskafka.io/approve=delete until 2099-01-01");
            foreach (var name in new[] { "feed", "new", "invalid" })
                await team.WaitForDeletionAsync($"KafkaConnector/{name}");
            Assert.Equal(["foreign"], await connect.ListAsync());
        });

    [SkippableFact]
    public Task Subject_is_exported_observed_adopted_and_deleted() =>
        RunOnPlatformAsync(async () =>
        {
            Skip.If(
                TestDependencies.Current.RegistrySkipReason is not null,
                TestDependencies.Current.RegistrySkipReason
            );
            await using var registry = await RealRegistry.StartAsync(default);
            using var ca = new CertificateAuthority("registry");
            await using var gateway = await ApiGateway.StartAsync(ca);
            await using var team = await ExternalTeam.CreateAsync(Platform, "modelers");
            gateway.Backend = registry.Url;
            await registry.Client.RegisterAsync(SchemaOf("orders-value", Text), default);
            await registry.Client.RegisterAsync(SchemaOf("foreign/ä b", Text), default);
            await registry.Client.SetCompatibilityAsync("orders-value", SchemaCompatibility.Full, default);
            var exported = await ExportAsync(gateway, ca);
            Assert.Equal(
                ["foreign/ä b ", "orders-value Full"],
                exported.Select(spec => $"{spec.Subject} {spec.Compatibility}")
            );

            var orders = Subject(team, "orders-value", exported[1].Schema, "compatibility: FULL");
            var observing = Service(team, RegistryKind, gateway, "bearer", "mode: Observe") + orders;
            await SetLoginAsync(team, ca, "t0ken");
            await team.PushAsync(observing);
            await WaitForAsync(team, Orders, "Ready", "SchemaRegistered");
            Assert.Equal("", (await PlanAsync(observing)).EnsureSuccess().Output.Trim());
            await registry.Client.SetCompatibilityAsync("orders-value", SchemaCompatibility.None, default);
            await WaitForAsync(team, Orders, "Blocked", "DriftReportOnly");
            Assert.Contains("registry.compatibility", (await PlanAsync(observing)).Output);
            Assert.All(gateway.Requests, request =>
                Assert.True(request is { Method: "GET" } or { Method: "POST", Target: "/subjects/orders-value" })
            );

            gateway.Intercept = request =>
                request is { Method: "POST", Target: "/subjects/denied/versions" } ? Results.StatusCode(403) : null;
            var managing =
                Service(team, RegistryKind, gateway, "bearer", "allowDeletion: true")
                + Subject(team, "orders-value", Extended, "compatibility: FULL")
                + Subject(team, "denied", Text);
            await team.PushAsync(managing + Subject(team, "incompatible", "\"long\"", "subject: 'foreign/ä b'"));
            await WaitForAsync(team, "Schema/incompatible", "Blocked", "RefusedByRegistry");
            await WaitForAsync(team, "Schema/denied", "Blocked", "PermissionDenied");
            gateway.Intercept = _ => null;
            await WaitForAsync(team, "Schema/denied", "Ready", "SchemaRegistered");
            Assert.Contains("version 2", await WaitForAsync(team, Orders, "Ready", "SchemaRegistered"));
            Assert.Equal(
                SchemaCompatibility.Full,
                (await registry.Client.DescribeAsync(["orders-value"], default)).Levels["orders-value"]
            );
            await AssertCliShowsAsync(team, RegistryKind, Orders);

            await team.PushAsync(Service(team, RegistryKind, gateway, "bearer", "allowDeletion: true"));
            foreach (var name in new[] { "orders-value", "denied", "incompatible" })
                await team.WaitForDeletionAsync($"Schema/{name}");
            Assert.Equal(["foreign/ä b"], (await registry.Client.DescribeAsync([], default)).Subjects.Keys);
        });

    private static Dictionary<string, string> FeedConfig(string file, string topic) =>
        new(StringComparer.Ordinal)
        {
            ["connector.class"] = FileSource,
            ["file"] = file,
            ["topic"] = topic,
            ["batch.size"] = "4711",
            ["login"] = PreservedValue,
        };

    private static Schema SchemaOf(string subject, string text) =>
        new()
        {
            Spec = new SchemaSpec { Subject = subject, Schema = text },
        };

    private static string Service(ExternalTeam team, string kind, ApiGateway gateway, string type, string spec) =>
        team.Manifest(
            kind,
            "legacy",
            $"connection: {{url: '{gateway.Url}', tls: {{caSecretRef: {{name: legacy, key: ca.crt}}}}, "
                + $"authentication: {{type: {type}, secretRef: {{name: legacy}}}}}}, {ManagedServer.Complete(spec)}"
        );

    private static string Connector(ExternalTeam team, string name, string spec) =>
        team.Manifest(
            "KafkaConnector",
            name,
            $"connectRef: {{kind: {ConnectKind}, name: legacy}}, class: {FileSource}, {spec}"
        );

    private static string Subject(ExternalTeam team, string name, string text, string spec = "") =>
        team.Manifest(
            "Schema",
            name,
            $"schemaRegistryRef: {{kind: {RegistryKind}, name: legacy}}, schema: '{text}', {spec}"
        );

    private static Task SetLoginAsync(ExternalTeam team, CertificateAuthority ca, string password) =>
        team.SetSecretAsync(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["ca.crt"] = ca.CertificatePem,
                ["username"] = PlainConnect.User,
                ["password"] = password,
                ["token"] = password,
            }
        );

    private static async Task<SchemaSpec[]> ExportAsync(ApiGateway gateway, CertificateAuthority ca)
    {
        var connection = new ResolvedHttpConnection(gateway.Url, new TlsSettings { CaPem = ca.CertificatePem });
        using var http = new ExternalHttpClient(connection, TimeProvider.System);
        return
        [
            .. (await ExternalRegistry.ExportAsync(http, Timeout, _ => true, default)).Select(schema => schema.Spec),
        ];
    }

    private async Task<string> WaitForAsync(ExternalTeam team, string resource, string type, string reason)
    {
        var message = await team.WaitForAsync(resource, type, reason, Timeout);
        Output.WriteLine($"{resource} {type} {reason}: {message}");
        return message;
    }

    private void AssertNotReported(ExternalTeam team, string objects)
    {
        var events = team.Events.Select(published =>
            JsonSerializer.Serialize(published, published.GetType(), ResourceJson.Options)
        );
        var reported = string.Join('\n', events.Concat([objects, Platform.Worker.Log, Platform.Reconciler.Log]));
        Assert.Contains(team.Events, published => published is PlatformEvent.DriftDetected);
        Assert.DoesNotContain(PreservedValue, reported);
        Assert.DoesNotContain(PlainConnect.Password, reported);
    }

    private async Task AssertCliShowsAsync(ExternalTeam team, string kind, string dependent)
    {
        Assert.Contains("legacy", (await RunCliAsync(null, "get", kind, "-n", team.Namespace)).EnsureSuccess().Output);
        foreach (var resource in new[] { $"{kind}/legacy", dependent })
            Assert.Contains(
                resource.Split('/')[1],
                (await RunCliAsync(null, "status", resource, "-n", team.Namespace)).Output
            );
    }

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
