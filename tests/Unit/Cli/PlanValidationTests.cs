using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests what <c>plan</c> reports about schemas and connectors that no server has validated.</summary>
public sealed class PlanValidationTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("--output=text", "validation: unchecked")]
    [InlineData("--with-kafka", "validation: unchecked")]
    [InlineData("--output=json", "\"validation\": \"unchecked\"")]
    [InlineData("--output=markdown", "**Not checked:** `SchemaRegistry/streaming/shop may reject")]
    public async Task New_schema_text_is_unchecked_without_a_response(string option, string expected)
    {
        var result = await PlanAsync(World.Subject(type: "bytes"), option);

        Assert.Equal(3, result.Code);
        Assert.Contains(expected, result.Output);
        Assert.Contains("may reject the change of a Schema (orders-value)", result.Error);
    }

    [Fact]
    public async Task New_connector_configuration_is_unchecked_without_Connect()
    {
        var result = await PlanAsync(World.Connector("""{"file":"/tmp/letters","topic":"mail"}"""));

        Assert.Equal(3, result.Code);
        Assert.Contains("may reject the change of a KafkaConnector (letters); add --with-kafka", result.Error);
    }

    [Fact]
    public async Task Change_that_a_server_cannot_reject_needs_no_server()
    {
        Assert.Equal(1, (await PlanAsync(World.Connector(spec: """ "state":"paused" """))).Code);
        Assert.Equal(1, (await PlanAsync(World.Subject(""" "type":"AVRO","deletionProtection":true """))).Code);
    }

    private Task<CliResult> PlanAsync(DesiredResource desired, params string[] options)
    {
        _harness.Write("change.yaml", YamlText.Write(desired.Manifest.Json));
        _harness.Kubernetes.Add(
            new World()
                .Has(World.Cluster())
                .Has(World.Registry())
                .Has(World.Connect())
                .Has(World.Subject())
                .Has(World.Connector())
        );
        return _harness.RunAsync(["plan", "change.yaml", "--source=platform", "--fail-on=unchecked", .. options]);
    }
}
