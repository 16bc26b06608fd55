using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>Tests how the clients of external services connect, against an HTTPS server and a token issuer.</summary>
public sealed class ServiceConnectionTests : IAsyncLifetime, IDisposable
{
    private const string Trust = """ "tls": {"caSecretRef": {"name": "login", "key": "ca.crt"}} """;

    private static readonly ResourceKey Key = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly CertificateAuthority _ca = new("services");
    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly ExternalServiceClients _clients;
    private ApiGateway _gateway = null!;

    public ServiceConnectionTests() =>
        _clients = new ExternalServiceClients(_api, Options.Create(new KafkaAdminOptions()), TimeProvider.System);

    private IConnectApi Connect => ExternalConnect.Create(_clients, Key, Timeout, new ReferenceHistory());

    private ISchemaRegistry Registry => ExternalRegistry.Create(_clients, Key, Timeout);

    public async Task InitializeAsync()
    {
        _gateway = await ApiGateway.StartAsync(_ca);
        await SetSecretAsync();
        await SetServiceAsync(Trust);
    }

    public async Task DisposeAsync() => await _gateway.DisposeAsync();

    public void Dispose() => _ca.Dispose();

    [Theory]
    [InlineData("basic", "Basic Z2l0b3BzOnDDpHNzOndvcmQ=")]
    [InlineData("bearer", "Bearer t0ken")]
    public async Task Corrected_Secret_is_used_by_the_next_request(string type, string header)
    {
        _gateway.Intercept = request => request.Authorization == header ? null : Results.Text("wrong", statusCode: 401);
        await SetServiceAsync(
            $$""" {{Trust}}, "authentication": {"type": "{{type}}", "secretRef": {"name": "login"} } """
        );
        await AssertFailsAsync("SecretNotFound");

        await SetSecretAsync(("username", "gitops"), ("password", "outdated"), ("token", "outdated"));
        Assert.DoesNotContain("outdated", await AssertFailsAsync("AuthenticationFailed"));

        await SetSecretAsync(("username", "gitops"), ("password", "päss:word\n"), ("token", "t0ken\n"));
        await Connect.ProbeAsync(default);
        Assert.Equal("/connectors", _gateway.Requests.Last().Target);
    }

    [Fact]
    public async Task OAuth_token_is_shared_and_sent_with_a_client_certificate()
    {
        await using var issuer = new TokenIssuer(_ca);
        var (certificate, key) = _ca.IssueClientCertificate("gitops");
        await SetSecretAsync(
            ("clientId", "gitops"),
            ("clientSecret", "s3cret"),
            ("tls.crt", certificate),
            ("tls.key", key)
        );
        issuer.SetClient("gitops", "s3cret");
        await SetServiceAsync(
            $$"""
            "tls": {"caSecretRef": {"name": "login", "key": "ca.crt"}, "clientCertificateSecretRef": {"name": "login"} },
            "authentication": {"type": "oauth", "secretRef": {"name": "login"}, "oauth": {
              "tokenEndpoint": "{{issuer.TokenEndpoint}}", "caSecretRef": {"name": "login", "key": "ca.crt"},
              "extensions": {"logicalCluster": "lsrc-1"} } }
            """
        );

        await Registry.ProbeAsync(default);
        await Connect.ProbeAsync(default);

        Assert.Single(issuer.Requests);
        Assert.Equal(2, _gateway.Requests.Count);
        Assert.All(_gateway.Requests, request =>
        {
            Assert.StartsWith("Bearer ey", request.Authorization);
            Assert.Equal("CN=gitops", request.Client);
            Assert.Equal("lsrc-1", request.Headers["target-sr-cluster"]);
        });

        await SetSecretAsync(("clientId", "gitops"), ("clientSecret", "wrong"));
        await SetServiceAsync(
            $$"""
            {{Trust}}, "authentication": {"type": "oauth", "secretRef": {"name": "login"}, "oauth": {
              "tokenEndpoint": "{{issuer.TokenEndpoint}}", "caSecretRef": {"name": "login", "key": "ca.crt"} } }
            """
        );
        await AssertFailsAsync("TokenRequestFailed");
    }

    [Fact]
    public async Task Each_wrong_address_has_its_own_reason()
    {
        await SetServiceAsync(""" "tls": {} """);
        Assert.Contains("CN=services", await AssertFailsAsync("CertificateUntrusted"));

        await SetServiceAsync(Trust, url: new Uri(_gateway.Url, "/other"));
        Assert.DoesNotContain("No such page", await AssertFailsAsync("UnexpectedResponse"));

        using var closed = LoopbackPort.Reserve();
        await SetServiceAsync(Trust, url: new Uri($"https://{closed.Address}"));
        await AssertFailsAsync("ServerUnreachable");
    }

    [Theory]
    [InlineData(200, "<html>Sign in</html>", "UnexpectedResponse")]
    [InlineData(403, "<html>Sign in</html>", "PermissionDenied")]
    [InlineData(404, """{"message": "Sign in"}""", "UnexpectedResponse")]
    [InlineData(503, "Sign in", "ServerUnreachable")]
    public async Task Response_of_another_server_is_a_failure_and_is_not_quoted(int status, string body, string reason)
    {
        _gateway.Intercept = _ => Results.Text(body, statusCode: status);

        Assert.DoesNotContain("Sign in", await AssertFailsAsync(reason));
        var deletion = await Assert.ThrowsAsync<ServerApiException>(() =>
            Connect.DeleteConnectorAsync("feed", default)
        );
        Assert.Equal(reason, deletion.Reason);
    }

    [Fact]
    public async Task Redirect_is_not_followed()
    {
        await using var other = await ApiGateway.StartAsync(_ca);
        _gateway.Intercept = request => Results.Redirect($"{other.Url}{request.Target}", preserveMethod: true);
        await SetSecretAsync(("token", "t0ken"));
        await SetServiceAsync(
            $$""" {{Trust}}, "authentication": {"type": "bearer", "secretRef": {"name": "login"} } """
        );

        await AssertFailsAsync("Redirected");

        Assert.Empty(other.Requests);
    }

    [Fact]
    public async Task Observe_stops_the_writes_of_a_client_that_is_in_use_but_not_its_lookups()
    {
        var schema = new Schema
        {
            Spec = new SchemaSpec { Subject = "a/b c", Schema = "\"string\"" },
        };
        var (connect, registry) = (Connect, Registry);
        _gateway.Intercept = request =>
            Results.Text(request.Method == "POST" ? """{"version": 2, "id": 7}""" : "[1, 2]");
        await connect.RestartFailedAsync("feed", default);
        await SetServiceAsync(Trust, mode: "Observe");

        var view = await registry.DescribeSubjectAsync(schema, previous: null, default);
        await registry.DescribeSubjectAsync(schema, view, default);
        Func<Task>[] writes =
        [
            () => connect.RestartFailedAsync("feed", default),
            () => connect.DeleteConnectorAsync("feed", default),
            () => registry.RegisterAsync(schema, default),
            () => registry.SetCompatibilityAsync("feed", SchemaCompatibility.None, default),
            () => registry.DeleteAsync("feed", default),
        ];
        foreach (var write in writes)
            Assert.Equal("ObserveOnly", (await Assert.ThrowsAsync<ServerApiException>(write)).Reason);

        Assert.Equal(7, view.Registration.Id);
        Assert.Equal(
            ["GET /subjects/a%2Fb%20c/versions", "POST /subjects/a%2Fb%20c", "GET /subjects/a%2Fb%20c/versions"],
            _gateway.Requests.Skip(1).Select(request => $"{request.Method} {request.Target}")
        );
    }

    [Fact]
    public async Task Subject_whose_name_would_address_the_whole_registry_is_rejected()
    {
        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Registry.SetCompatibilityAsync(".", SchemaCompatibility.None, default)
        );

        Assert.True(failure.IsRejection);
        Assert.Empty(_gateway.Requests);
    }

    /// <summary>Asserts that both clients fail with the reason, and returns the message.</summary>
    private async Task<string> AssertFailsAsync(string reason)
    {
        var connect = await Assert.ThrowsAsync<ServerApiException>(() => Connect.ProbeAsync(default));
        var registry = await Assert.ThrowsAsync<ServerApiException>(() => Registry.ProbeAsync(default));
        Assert.True(connect.Reason == reason && registry.Reason == reason, $"{connect.Reason}: {connect.Message}");
        return $"{connect.Message} {registry.Message}";
    }

    private Task SetServiceAsync(string connection, Uri? url = null, string mode = "Manage") =>
        ApplyAsync(
            ResourceKinds.Get(Key.Kind).Type,
            Key.Name,
            $$""" "spec": {"mode": "{{mode}}", "connection": {"url": "{{url ?? _gateway.Url}}", {{connection}} } } """
        );

    private Task SetSecretAsync(params (string Key, string Value)[] values)
    {
        var data = values.ToDictionary(
            entry => entry.Key,
            entry => Encoding.UTF8.GetBytes(entry.Value),
            StringComparer.Ordinal
        );
        data["ca.crt"] = Encoding.UTF8.GetBytes(_ca.CertificatePem);
        return ApplyAsync(ResourceType.Secrets, "login", $"\"data\": {JsonSerializer.Serialize(data)}");
    }

    private async Task ApplyAsync(ResourceType type, string name, string fields)
    {
        var json = $$"""
            {"apiVersion": "{{type.ApiVersion}}", "kind": "{{type.Kind}}",
             "metadata": {"name": "{{name}}", "namespace": "streaming"}, {{fields}} }
            """;
        await _api.ApplyAsync(KubeObject.Of(type, JsonElement.Parse(json)), new ApplyOptions("kubectl"), default);
    }
}
