using System.Net;
using GitOpsKafka.Cli.Import;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Cli.Import;

/// <summary>Tests the import of schemas and connectors from a REST API on loopback.</summary>
public sealed class ServiceImportTests : IAsyncLifetime, IDisposable
{
    private readonly CliHarness _cli = new();
    private readonly Dictionary<string, string> _responses = [];
    private readonly WebApplication _server;

    public ServiceImportTests()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Run(ServeAsync);
        _cli.Environment["GITOPSKAFKA_REGISTRY_TOKEN"] = "hunter2";
        _cli.Environment["GITOPSKAFKA_CONNECT_USERNAME"] = "ada";
        _cli.Environment["GITOPSKAFKA_CONNECT_PASSWORD"] = "hunter2";
    }

    private string Url => _server.Urls.Single();

    public Task InitializeAsync() => _server.StartAsync();

    public async Task DisposeAsync() => await _server.DisposeAsync();

    public void Dispose() => _cli.Dispose();

    [Fact]
    public async Task Latest_version_of_each_selected_subject_is_imported()
    {
        _responses["/subjects"] = """["Orders-value", "money", "test-value"]""";
        _responses["/subjects/money/versions/latest"] = """{"schema": "\"string\"", "version": 3}""";
        _responses["/config/money"] = """{"compatibilityLevel": "FULL"}""";
        _responses["/subjects/Orders-value/versions/latest"] = """
            {"schemaType": "JSON", "schema": "{}", "references": [
              {"name": "m", "subject": "money", "version": 2}, {"name": "latest", "subject": "money", "version": 3}]}
            """;

        var result = await _cli.RunAsync("import", "out", "--registry-url", Url, "--exclude", "subject/test-*");

        Assert.Equal((0, ""), (result.Code, result.Error));
        Assert.Contains("1 ExternalSchemaRegistry, 2 Schemas", result.Output);
        Assert.Contains("external-registry-credentials --from-file=token=/dev/stdin", result.Output);
        Assert.EndsWith("  schema: \"\\\"string\\\"\"\n  compatibility: FULL\n", _cli.Read("out/schemas/money.yaml"));
        Assert.EndsWith(
            """
              subject: Orders-value
              type: JSON
              schema: "{}"
              references:
              - name: m
                subject: money
                version: 2
              - name: latest
                subject: money

            """,
            _cli.Read($"out/schemas/{GitOpsKafka.Cli.Import.ResourceNames.Hashed("Orders-value")}.yaml")
        );
        await AssertValidAndWithoutSecretAsync(result);
    }

    [Fact]
    public async Task Secrets_of_a_connector_stay_in_Connect()
    {
        var config = new Dictionary<string, string>
        {
            ["connector.class"] = "JdbcSink",
            ["name"] = "sink",
            ["topics"] = "orders",
            ["connection.url"] = "jdbc:postgresql://db/shop?password=hunter2",
            ["ssl.key.password"] = "${file:/secrets:key}",
        };
        _responses["/connectors"] = """["sink", "broken"]""";
        _responses["/connectors?expand=info&expand=status"] = JsonSerializer.Serialize(
            new { sink = Connector("PAUSED"), broken = Connector("FAILED") }
        );

        var result = await _cli.RunAsync("import", "out", "--connect-url", Url);

        Assert.Equal((1, ""), (result.Code, result.Error));
        Assert.Contains("connector \"broken\": it is FAILED", result.Output);
        Assert.EndsWith(
            """
              class: JdbcSink
              config:
                ssl.key.password: ${file:/secrets:key}
                topics: orders
              preservedConfig:
              - connection.url
              state: paused

            """,
            _cli.Read("out/connectors/sink.yaml")
        );
        await AssertValidAndWithoutSecretAsync(result);

        // A user marks another value as a secret, and has a manifest of a connector that does not exist.
        var manifest = _cli.Read("out/connectors/sink.yaml");
        _cli.Write("out/connectors/gone.yaml", manifest.Replace("name: sink", "name: gone"));
        var edited = manifest.Replace("    topics: orders\n", "").Replace("  state:", "  - topics\n  state:");
        _cli.Write("out/connectors/sink.yaml", edited);
        var second = await _cli.RunAsync("import", "out", "--connect-url", Url, "--overwrite");
        Assert.Equal(edited, _cli.Read("out/connectors/sink.yaml"));
        Assert.Contains("connectors/gone.yaml: connector \"gone\"", second.Output);

        object Connector(string state) =>
            new { info = new { config }, status = new { connector = new { state }, tasks = Array.Empty<int>() } };
    }

    [Fact]
    public async Task Rejected_credentials_write_no_file()
    {
        _cli.Environment["GITOPSKAFKA_REGISTRY_TOKEN"] = "expired";

        var result = await _cli.RunAsync("import", "out", "--registry-url", Url);

        Assert.Equal(2, result.Code);
        Assert.Contains("failed to read the schema registry: ", result.Error);
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "out")));
    }

    [Fact]
    public async Task Credentials_are_not_sent_to_another_machine_over_HTTP()
    {
        var result = await _cli.RunAsync("import", "out", "--registry-url", "http://registry.invalid");

        Assert.Equal(2, result.Code);
        Assert.EndsWith("or pass --registry-allow-cleartext\n", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Url_with_credentials_is_rejected_and_not_printed()
    {
        var result = await _cli.RunAsync("import", "out", "--connect-url", Url.Replace("//", "//ada:hunter2@"));

        Assert.Equal(
            "error: --connect-url must be one HTTP or HTTPS URL without credentials or a query\n",
            result.Error
        );
    }

    [Theory]
    [InlineData("database.password", "12345", true)]
    [InlineData("splunk.hec.token", "abc", true)]
    [InlineData("keyfile", "{}", true)]
    [InlineData("aws.access.key.id", "abc", true)]
    [InlineData("http.headers", "X-Key: abc", true)]
    [InlineData("url", "https://abc@example.com/", true)]
    [InlineData("url", "https://example.com/blob?sv=1&sig=abc", true)]
    [InlineData("vendor.field", "****************", true)]
    [InlineData("vendor.field", "••••••••", true)]
    [InlineData("vendor.field", "<redacted>", true)]
    [InlineData("vendor.field", "**MASKED**", true)]
    [InlineData("vendor.field", "hidden", false)]
    [InlineData("transforms.card.replacement", "****", false)]
    [InlineData("database.password", "${env:PASSWORD}", false)]
    [InlineData("key.converter", "org.apache.kafka.connect.storage.StringConverter", false)]
    [InlineData("errors.deadletterqueue.context.headers.enable", "true", false)]
    [InlineData("url", "https://example.com/orders?page=1", false)]
    public void Setting_that_may_be_a_secret_is_recognized(string key, string value, bool expected) =>
        Assert.Equal(expected, SuspectedSecrets.Contain(key, value));

    private async Task AssertValidAndWithoutSecretAsync(CliResult import)
    {
        var files = Directory.GetFiles(_cli.Folder, "*", SearchOption.AllDirectories);
        Assert.All([import.Output, .. files.Select(File.ReadAllText)], text => Assert.DoesNotContain("hunter2", text));
        Assert.Equal(0, (await _cli.RunAsync("validate", "out")).Code);
    }

    private Task ServeAsync(HttpContext context)
    {
        var request = context.Request;
        var isAllowed =
            HttpMethods.IsGet(request.Method)
            && request.Headers.Authorization.ToString() is "Bearer hunter2" or "Basic YWRhOmh1bnRlcjI=";
        var body = _responses.GetValueOrDefault($"{request.Path}{request.QueryString}");
        (context.Response.StatusCode, body) = (isAllowed, body) switch
        {
            (false, _) => (401, ""),
            (_, null) => (404, """{"error_code": 40408}"""),
            _ => (200, body),
        };
        return context.Response.WriteAsync(body);
    }
}
