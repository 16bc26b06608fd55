using System.Runtime.Versioning;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

[UnsupportedOSPlatform("windows")]
public sealed class ExecPluginTests : IAsyncLifetime
{
    private const string Version = "client.authentication.k8s.io/v1";

    private KubeconfigFixture _fixture = null!;

    public async Task InitializeAsync() => _fixture = await KubeconfigFixture.StartAsync();

    public async Task DisposeAsync() => await _fixture.DisposeAsync();

    [Fact]
    public async Task Plugin_gets_its_arguments_environment_and_cluster_information()
    {
        var plugin = _fixture.Folder.File(
            "log in",
            "#!/bin/sh\ncd \"$(dirname \"$0\")\"\nprintf '%s\\n' \"$KUBERNETES_EXEC_INFO\" \"$PROFILE\" "
                + "\"$@\" > seen\ncat output\n"
        );
        File.SetUnixFileMode(plugin, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        SetPluginOutput("first");
        _fixture.Configure(
            $$"""
            exec: {apiVersion: {{Version}}, command: ./log in, args: ['--role', 'Kafka Admins', '', 'a"b $HOME', 007],
                env: [{name: PROFILE, value: eu west}], provideClusterInfo: true, interactiveMode: Never}
            """,
            $$"""
            server: '{{_fixture.Address}}', certificate-authority: ca.crt,
                extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: '7', ttl: 60,
                    scopes: [a]} }]
            """
        );

        Assert.Equal("Bearer first", (await _fixture.RequestAsync()).Authorization);

        var pluginInput = await File.ReadAllLinesAsync(Path.Combine(_fixture.Folder.Path, "seen"));
        Assert.Equal(["eu west", "--role", "Kafka Admins", "", "a\"b $HOME", "007"], pluginInput[1..]);
        var expected = $$"""
            {"kind": "ExecCredential", "apiVersion": "{{Version}}", "spec": {"interactive": false, "cluster": {
              "server": "{{_fixture.Address}}", "certificate-authority-data": "{{_fixture.Ca.CaBundle}}",
              "config": {"audience": "7", "ttl": 60, "scopes": ["a"]} } } }
            """;
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), JsonNode.Parse(pluginInput[0])), pluginInput[0]);
    }

    [Fact]
    public async Task Credential_is_cached_until_it_expires_or_is_rejected()
    {
        Configure("cat", SetPluginOutput("first", "2026-03-01T08:10:00Z"));
        using var api = _fixture.Connect();
        await _fixture.RequestAsync(api);
        SetPluginOutput("second");
        _fixture.Time.Advance(TimeSpan.FromMinutes(9));
        Assert.Equal("Bearer first", (await _fixture.RequestAsync(api)).Authorization);

        _fixture.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("Bearer second", (await _fixture.RequestAsync(api)).Authorization);

        SetPluginOutput("third");
        _fixture.Time.Advance(TimeSpan.FromDays(1));
        Assert.Equal("Bearer second", (await _fixture.RequestAsync(api)).Authorization);

        _fixture.Revoked = "Bearer second";
        Assert.Equal("Bearer third", (await _fixture.RequestAsync(api)).Authorization);
    }

    [Theory]
    [InlineData("gke-not-installed", "", "cannot be started: it is not in PATH. Install it first.")]
    [InlineData("./not-installed", "", "cannot be started")]
    [InlineData("false", "", "failed with exit code 1")]
    [InlineData("cat", "s3cret", "did not print a valid ExecCredential")]
    [InlineData("cat", """{"apiVersion": "v0", "status": {"token": "s3cret"}}""", "did not return an ExecCredential")]
    [InlineData("cat", $$"""{"apiVersion": "{{Version}}"}""", "neither a token nor a client certificate")]
    [InlineData("cat", $$"""{"apiVersion": "{{Version}}", "status": {"clientKeyData": "s3cret"} }""", "not both")]
    public async Task Failing_plugin_is_reported_without_its_output(string command, string output, string problem)
    {
        Configure(command, _fixture.Folder.File("output", output));

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => _fixture.RequestAsync());

        Assert.Contains(problem, failure.Message);
        Assert.DoesNotContain("s3cret", failure.ToString());
        Assert.Empty(_fixture.Requests);
    }

    private void Configure(string command, string argument) =>
        _fixture.Configure(
            $"exec: {{apiVersion: {Version}, command: '{command}', args: ['{argument}'], installHint: "
                + $"Install it first.}}"
        );

    private string SetPluginOutput(string token, string? expiry = null)
    {
        var status = new JsonObject { ["token"] = token, ["expirationTimestamp"] = expiry };
        var credential = new JsonObject
        {
            ["apiVersion"] = Version,
            ["kind"] = "ExecCredential",
            ["status"] = status,
        };
        return _fixture.Folder.File("output", credential.ToJsonString());
    }
}
