using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Cli;
using k8s.Exceptions;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class KubeconfigTests : IAsyncLifetime
{
    private KubeconfigFixture _fixture = null!;

    private static string PrivateServer =>
        $"server: 'https://{KubeconfigFixture.PrivateName}:6443', certificate-authority: ca.crt";

    public async Task InitializeAsync() => _fixture = await KubeconfigFixture.StartAsync();

    public async Task DisposeAsync() => await _fixture.DisposeAsync();

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("absent:missing")]
    public void Without_a_kubeconfig_no_server_is_selected(string? variable)
    {
        if (variable is not null)
            _fixture.Variables["KUBECONFIG"] = variable;

        var failure = Assert.Throws<KubeConfigException>(() => _fixture.Load());

        var searched = variable is { Length: > 0 }
            ? "absent, missing"
            : Path.Combine(_fixture.Folder.Path, ".kube", "config");
        Assert.Contains($"no kubeconfig was found at {searched}; check KUBECONFIG", FailureMessages.Describe(failure));
    }

    [Fact]
    public async Task Missing_kubeconfig_points_to_the_commands_that_need_no_cluster()
    {
        var failure = Assert.Throws<KubeConfigException>(() => _fixture.Load());
        using var harness = new CliHarness();
        using var error = new StringWriter();
        var services = harness.CreateServices(new CliConsole(TextWriter.Null, error));

        await CommandRunner.InvokeAsync(["plan"], services with { Kubernetes = _ => throw failure }, default);

        Assert.Matches("(?s)no kubeconfig.*plan --base.*demo --serve --repository", error.ToString());
        Assert.False(KubeconfigLoader.IsMissing(new KubeConfigException("invalid YAML")));
    }

    [Theory]
    [InlineData("", "no current-context is set in")]
    [InlineData("{current-context: '', clusters: null, contexts: null}", "no current-context is set in")]
    [InlineData("current-context: eu", "context \"eu\" is not defined in")]
    [InlineData(
        "{current-context: eu, contexts: [{name: eu, context: {cluster: west}}]}",
        "cluster \"west\" is not defined"
    )]
    [InlineData(
        "{current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a}]}",
        "no valid server"
    )]
    [InlineData("users:\n- user: s3cret", "kubeconfig:2:9: invalid YAML")]
    [InlineData("users: [{user: {token: s3cret}", "invalid YAML")]
    public void Incomplete_or_invalid_kubeconfig_is_reported_without_its_content(string text, string problem)
    {
        _fixture.Variables["KUBECONFIG"] = _fixture.Folder.File("kubeconfig", text);

        var failure = Assert.Throws<KubeConfigException>(() => _fixture.Load());

        Assert.Contains(problem, failure.Message);
        Assert.DoesNotContain("s3cret", failure.ToString());
    }

    [Fact]
    public async Task Files_are_merged_and_each_resolves_its_own_relative_paths()
    {
        _fixture.Folder.Folder("users");
        _fixture.Folder.File("users/token", "from-file\n");
        var first = _fixture.Folder.File(
            "users/config",
            """
            current-context: ""
            contexts: [{name: eu, context: {cluster: eu, user: ada, namespace: payments}}]
            users: [{name: ada, user: {tokenFile: token}}]
            """
        );
        var second = _fixture.Folder.File(
            "clusters",
            $$"""
            {"kind": "Config", "current-context": "us",
             "contexts": [{"name": "eu", "context": {"cluster": "other"} }, {"name": "us", "context": {"cluster": "eu", "user": "ada"} }],
             "clusters": [{"name": "eu", "cluster": {"server": "{{_fixture.Address}}k8s/clusters/c-1", "certificate-authority": "ca.crt"} }],
             "users": [{"name": "ada", "user": {"token": "shadowed"} }]}
            """
        );
        _fixture.Variables["KUBECONFIG"] = $"missing::{first}:{_fixture.Folder.File("empty", "")}:{second}";

        var received = await _fixture.RequestAsync();

        Assert.Equal("Bearer from-file", received.Authorization);
        Assert.Equal("/k8s/clusters/c-1/api/v1/namespaces/streaming/secrets/orders", received.Path);
        Assert.Equal(("default", "payments"), (_fixture.Load().Namespace, _fixture.Load("eu").Namespace));
    }

    [Fact]
    public async Task Token_file_is_reloaded_every_minute_and_after_a_rejection()
    {
        var file = _fixture.Folder.File("token", "first");
        _fixture.Configure("tokenFile: token");
        using var api = _fixture.Connect();
        _fixture.Folder.File("token", "second");
        Assert.Equal("Bearer first", (await _fixture.RequestAsync(api)).Authorization);

        _fixture.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("Bearer second", (await _fixture.RequestAsync(api)).Authorization);

        _fixture.Folder.File("token", "third");
        _fixture.Revoked = "Bearer second";
        Assert.Equal("Bearer third", (await _fixture.RequestAsync(api)).Authorization);

        File.Delete(file);
        _fixture.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("Bearer third", (await _fixture.RequestAsync(api)).Authorization);
    }

    [Fact]
    public async Task Rejected_token_that_cannot_change_is_sent_once()
    {
        _fixture.Configure("token: old");
        _fixture.Revoked = "Bearer old";

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => _fixture.RequestAsync());

        Assert.Equal((401, 1), ((int)failure.Status, _fixture.Requests.Count));
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("username: ada, password: x", "Basic YWRhOng=")]
    [InlineData("token: 0123, exec: {command: not-installed}", "Bearer 0123")]
    [InlineData("auth-provider: {name: oidc, config: {id-token: jwt}}", "Bearer jwt")]
    public async Task User_selects_the_authorization_header(string user, string? expected)
    {
        _fixture.Configure(user);

        Assert.Equal(expected, (await _fixture.RequestAsync()).Authorization);
    }

    [Fact]
    public async Task Impersonation_is_sent_or_rejected_but_never_ignored()
    {
        _fixture.Configure("token: admin, as: ada, as-groups: [auditors], as-uid: 7, as-user-extra: {team: [a]}");
        var headers = (await _fixture.RequestAsync()).Headers;
        Assert.Equal(("ada", "auditors"), (headers["Impersonate-User"], headers["Impersonate-Group"]));
        Assert.Equal(("7", "a"), (headers["Impersonate-Uid"], headers["Impersonate-Extra-team"]));

        _fixture.Configure("token: admin, as: ada, as-groups: [auditors, payments]");
        Assert.Contains(
            "several values",
            (await Assert.ThrowsAsync<KubernetesApiException>(() => _fixture.RequestAsync())).Message
        );
    }

    [Fact]
    public async Task Renewed_client_certificate_is_used_without_a_restart()
    {
        void Issue(string name)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            using var certificate = Request($"CN={name}", key).CreateSelfSigned(DateTimeOffset.UnixEpoch, FarFuture);
            _fixture.Folder.File("client.crt", certificate.ExportCertificatePem());
            _fixture.Folder.File("client.key", key.ExportECPrivateKeyPem());
        }

        Issue("first");
        _fixture.Configure("client-certificate: client.crt, client-key: ./client.key");
        using var api = _fixture.Connect();
        Assert.Equal("CN=first", (await _fixture.RequestAsync(api)).Subject);

        Issue("second");
        _fixture.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("CN=second", (await _fixture.RequestAsync(api)).Subject);
    }

    [Fact]
    public async Task Waiting_requests_with_the_previous_certificate_close_no_connection()
    {
        static ClientCredential Issue(string name)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            using var certificate = Request($"CN={name}", key).CreateSelfSigned(DateTimeOffset.UnixEpoch, FarFuture);
            return new ClientCredential(null, certificate.ExportCertificatePem(), key.ExportECPrivateKeyPem());
        }

        var (previous, renewed) = (Issue("previous"), Issue("renewed"));
        _fixture.Configure("token: unused");
        using var connection = new KubernetesConnection(_fixture.Load());

        foreach (var credential in new[] { previous, renewed, previous, renewed })
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "version");
            using var response = await connection.SendAsync(request, credential, CancellationToken.None);
            await response.Content.LoadIntoBufferAsync();
        }

        var connections = _fixture.Requests.DistinctBy(request => request.ConnectionId);
        Assert.Equal(["CN=previous", "CN=renewed"], connections.Select(request => request.Subject));
    }

    [Theory]
    [InlineData($"certificate-authority: ca.crt, tls-server-name: {KubeconfigFixture.PrivateName}", true)]
    [InlineData("certificate-authority: ca.crt, tls-server-name: other.invalid", false)]
    [InlineData("certificate-authority: other.crt", false)]
    [InlineData("insecure-skip-tls-verify: true", true)]
    public async Task Server_certificate_must_match_the_ca_and_the_name(string tls, bool isTrusted)
    {
        using var other = new CertificateAuthority("cluster");
        _fixture.Folder.File("other.crt", other.CertificatePem);
        _fixture.Configure("token: admin", $"server: '{_fixture.Address}', {tls}");

        var failure = await Record.ExceptionAsync(() => _fixture.RequestAsync());

        Assert.Equal((isTrusted, isTrusted), (failure is null, !_fixture.Requests.IsEmpty));
        if (failure is not null)
            Assert.Contains("the TLS handshake failed: The remote certificate", failure.Message);
    }

    [Theory]
    [InlineData("server: 'http://api.invalid:8080'", false)]
    [InlineData("server: 'api.invalid:8080'", false)]
    [InlineData("server: 'http://127.0.0.1:8080', proxy-url: 'http://proxy.invalid:3128'", false)]
    [InlineData("server: 'http://127.0.0.1:8080'", true)]
    [InlineData("server: 'https://api.invalid'", true)]
    public async Task Credentials_leave_the_machine_only_over_TLS(string cluster, bool isSent)
    {
        foreach (var user in new[] { "token: s3cret", "username: ada, password: s3cret" })
        {
            _fixture.Configure($"{user}, as: grace", cluster);
            var target = _fixture.Load();
            using var credentials = new CredentialSource(target, _fixture.Time);

            var credential = await credentials.GetAsync(rejected: null, CancellationToken.None);

            Assert.Equal((isSent, "grace"), (credential.Authorization is not null, target.User.Impersonate));
        }
    }

    [Fact]
    public void Refresh_token_is_not_sent_to_an_issuer_without_TLS()
    {
        _fixture.Configure(
            "auth-provider: {name: oidc, config: {refresh-token: s3cret, idp-issuer-url: 'http://id.invalid'} }"
        );

        var failure = Assert.Throws<KubeConfigException>(_fixture.Connect);

        Assert.StartsWith("idp-issuer-url would get the refresh token", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Intermediate_ca_vouches_only_for_the_alternative_names_that_it_signed(
        bool isSignedByCa,
        bool hasAlternativeName
    )
    {
        using var rootKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var caKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var serverKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var caRequest = Request("CN=cluster", caKey);
        caRequest.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var ca = Sign(caRequest, "CN=root", rootKey);
        var leafRequest = Request("CN=localhost", serverKey);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        if (hasAlternativeName)
            leafRequest.CertificateExtensions.Add(names.Build());
        using var leaf = Sign(leafRequest, "CN=cluster", isSignedByCa ? caKey : serverKey);
        await using var fixture = await KubeconfigFixture.StartAsync(leaf.CopyWithPrivateKey(serverKey));
        fixture.Folder.File("ca.crt", ca.ExportCertificatePem());
        fixture.Configure(
            "token: admin",
            $"server: '{fixture.Address}', certificate-authority: ca.crt, tls-server-name: localhost"
        );

        Assert.Equal(
            isSignedByCa && hasAlternativeName,
            await Record.ExceptionAsync(() => fixture.RequestAsync()) is null
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Proxy_url_or_https_proxy_carries_the_request(bool isInKubeconfig)
    {
        await using var proxy = new TunnelProxy(_fixture.Address.Port);
        _fixture.Configure(
            "token: admin",
            isInKubeconfig ? $"{PrivateServer}, proxy-url: '{proxy.Url}'" : PrivateServer
        );
        if (isInKubeconfig)
            _fixture.Variables["NO_PROXY"] = "*";
        else
            _fixture.Variables["HTTPS_PROXY"] = proxy.Url;
        Assert.NotNull(_fixture.Load().Proxy);

        Assert.Equal("Bearer admin", (await _fixture.RequestAsync()).Authorization);
        Assert.Equal($"{KubeconfigFixture.PrivateName}:6443", Assert.Single(proxy.Tunnels));
    }

    [Fact]
    public async Task Pod_uses_its_service_account_and_ignores_the_proxy_for_git()
    {
        _fixture.Folder.Folder("serviceaccount");
        _fixture.Folder.File("serviceaccount/token", "projected");
        _fixture.Folder.File("serviceaccount/ca.crt", _fixture.Ca.CertificatePem);
        _fixture.Folder.File("serviceaccount/namespace", "gitopskafka\n");
        _fixture.Variables["KUBERNETES_SERVICE_HOST"] = _fixture.Address.Host;
        _fixture.Variables["KUBERNETES_SERVICE_PORT"] = $"{_fixture.Address.Port}";
        Assert.Equal("Bearer projected", (await _fixture.RequestAsync()).Authorization);
        Assert.Equal("gitopskafka", _fixture.Load().Namespace);
        Assert.Throws<KubeConfigException>(() => KubeconfigLoader.Load("missing", null, _fixture.Environment));

        // Only the route is checked from here on. Nothing connects.
        _fixture.Variables["HTTPS_PROXY"] = "proxy.invalid:3128";
        _fixture.Variables["KUBERNETES_SERVICE_HOST"] = "fd00:10:96::1";
        Assert.Null(_fixture.Load().Proxy);
        _fixture.Configure("token: admin", "server: 'https://kubernetes.default.svc'");
        Assert.Null(_fixture.Load().Proxy);
        _fixture.Configure("token: admin", PrivateServer);
        Assert.NotNull(_fixture.Load().Proxy);
    }

    private static DateTimeOffset FarFuture => new(2100, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static CertificateRequest Request(string subject, ECDsa key) => new(subject, key, HashAlgorithmName.SHA256);

    private static X509Certificate2 Sign(CertificateRequest request, string issuer, ECDsa key) =>
        request.Create(
            new X500DistinguishedName(issuer),
            X509SignatureGenerator.CreateForECDsa(key),
            DateTimeOffset.UnixEpoch,
            FarFuture,
            [1]
        );
}
