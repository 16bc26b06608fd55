using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Connect;

/// <summary>The messages have the format that Kafka Connect 4.3.1 returns.</summary>
public sealed class ConnectErrorTextTests
{
    private const string Secret = "hunter2";
    private const string Reference = "${file:/etc/shop:login}";
    private const string Trace =
        "org.apache.kafka.connect.errors.ConnectException: cannot open hunter2\n\tat org.example.Task\n"
        + "Caused by: java.nio.file.NoSuchFileException: hunter2\n\t... 10 more\n";

    private static readonly ResourceKey Shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");

    [Theory]
    [InlineData(
        "batch.size",
        "Invalid value hunter2 for configuration batch.size: Not a number of type INT",
        "invalid value of batch.size: Not a number ("
    )]
    [InlineData(
        "transforms.a.regex",
        "Invalid value (hunter2 for configuration regex: Invalid regex: Unclosed group\n(hunter2",
        "invalid value of transforms.a.regex: Invalid regex ("
    )]
    [InlineData(
        "transforms.a.type",
        "Invalid value hunter2 for configuration transforms.a.type: Class hunter2 could not be found.",
        "invalid value of transforms.a.type: could not be found ("
    )]
    [InlineData(
        "login",
        "Missing required configuration \"topic\" which has no default value.",
        "the required setting topic is missing ("
    )]
    [InlineData(
        "transforms",
        "Missing required configuration \"transforms.hunter2.type\" which has no default value.",
        "a required setting is missing ("
    )]
    [InlineData(
        "topic.creation.groups",
        "Missing required configuration \"topic.creation.hunter2.include\" which has no default value.",
        "a required setting is missing ("
    )]
    [InlineData(
        "enabled",
        "Invalid value ${file:/etc/shop:login} for configuration enabled: no",
        "invalid value of enabled; unresolved reference ${file:/etc/shop:login} ("
    )]
    [InlineData("login", "Invalid value ${a:hunter2} for configuration hunter2", "a setting has an invalid value (")]
    [InlineData("login", "hunter2", "(details are omitted")]
    public void Message_keeps_only_public_parts(string key, string message, string expected)
    {
        var safe = ConnectErrorText.OfMessage(message, new Dictionary<string, string> { [key] = Reference });

        Assert.StartsWith(expected, safe);
        Assert.DoesNotContain(Secret, safe);
    }

    [Theory]
    [InlineData("${env:LOGIN}", true)]
    [InlineData("${topic}-${vault:a b:login}", true)]
    [InlineData("${file:/etc/${a}", true)]
    [InlineData("copy_${topic}", false)]
    [InlineData("http://${topic}:8080/{id}", false)]
    public void Only_a_value_with_a_provider_is_a_reference(string value, bool isReference) =>
        Assert.Equal(isReference, ConnectErrorText.HasReferences(new Dictionary<string, string> { ["url"] = value }));

    [Fact]
    public async Task No_request_fails_with_a_resolved_value()
    {
        var config = new Dictionary<string, string> { ["login"] = $"user:{Reference}" };
        Func<IConnectApi, Task>[] requests =
        [
            api => api.CreateConnectorAsync("orders", ConnectorState.Paused, config, default),
            api => api.ConfigureConnectorAsync("orders", config, default),
            api => api.SetStateAsync("orders", ConnectorState.Stopped, default),
            api => api.RestartFailedAsync("orders", default),
            api => api.DescribeOffsetsAsync("orders", default),
            api => api.DeleteConnectorAsync("orders", default),
        ];
        await using var workers = await ApiServerFake.StartAsync([
            .. requests.Select(_ => (500, """{"error_code": 500, "message": "Access denied for hunter2"}""")),
        ]);
        using var connects = Connect(workers);

        foreach (var request in requests)
        {
            var failure = await Assert.ThrowsAsync<ServerApiException>(() => request(connects.For(Shop)));
            Assert.Contains("HTTP 500: Access denied (", failure.Message);
            Assert.DoesNotContain(Secret, failure.ToString());
        }
    }

    [Fact]
    public async Task Trace_is_withheld_until_the_connector_has_recovered_without_its_reference()
    {
        string[] lists = [List(Reference, Trace), List("plain", Trace), List("plain", null), List("plain", Trace)];
        await using var workers = await ApiServerFake.StartAsync([
            .. lists.SelectMany(list => new[] { (200, list), (200, """["orders"]""") }),
        ]);
        using var connects = Connect(workers);

        var errors = new List<string?>();
        while (errors.Count < lists.Length)
            errors.Add((await connects.For(Shop).DescribeConnectorsAsync(default))["orders"].Tasks[0].Error);

        Assert.StartsWith(
            "org.apache.kafka.connect.errors.ConnectException: Caused by: java.nio.file.NoSuchFileException: (details",
            errors[0]
        );
        Assert.Equal(
            [false, false, false, true],
            errors.Select(error => $"{error}".Contains(Secret, StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("PAUSED")]
    [InlineData("FAILED")]
    public void Trace_of_a_task_that_may_have_an_earlier_configuration_is_withheld(string state)
    {
        var view = ConnectResponses.ReadConnectors(JsonElement.Parse(List("plain", Trace, state)))["orders"];

        Assert.Contains("NoSuchFileException", view.Tasks[0].Error);
        Assert.DoesNotContain(Secret, view.Tasks[0].Error);
    }

    private static string List(string file, string? trace, string state = "RUNNING")
    {
        var task = new
        {
            id = 0,
            state = trace is null ? "RUNNING" : "FAILED",
            trace,
        };
        var status = new { connector = new { state }, tasks = new[] { task } };
        return JsonSerializer.Serialize(new { orders = new { info = new { config = new { file } }, status } });
    }

    private static ConnectApis Connect(ApiServerFake workers) =>
        new(Options.Create(new KafkaAdminOptions { Bootstrap = { [Shop.ToString()] = workers.Address } }));
}
