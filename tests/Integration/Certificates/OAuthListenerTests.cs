using System.Buffers.Text;
using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using Admin = Confluent.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>Tests the rendered configuration of OAuth listeners on a real broker.</summary>
public sealed class OAuthListenerTests : IAsyncLifetime, IDisposable
{
    private const string Rejected = "rejected";
    private const string Denied = "denied";
    private const string Allowed = "allowed";

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly CertificateAuthority _ca = new("Identity provider");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly LoopbackPort _otherIssuerPort = LoopbackPort.Reserve();
    private readonly TokenIssuer _issuer;
    private SecuredBrokerEnvironment? _environment;
    private bool _isIssuerStopped;

    public OAuthListenerTests() => _issuer = new TokenIssuer(_ca);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_environment is not null)
            await _environment.DisposeAsync();
        if (!_isIssuerStopped)
            await _issuer.DisposeAsync();
    }

    public void Dispose()
    {
        _port.Dispose();
        _otherIssuerPort.Dispose();
        _ca.Dispose();
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Listener_accepts_only_valid_tokens_and_applies_the_ACLs_of_their_subject(string version)
    {
        var environment = await StartAsync(version);
        var parts = Token("admin").Split('.');
        var unsignedHeader = Base64Url.EncodeToString("""{"alg":"none"}"""u8);

        Assert.Equal(Allowed, await TryCreateTopicAsync(Token("admin")));
        Assert.Equal(Rejected, await TryCreateTopicAsync(_issuer.CreateToken("admin", "another-service", Hour)));
        Assert.Equal(Rejected, await TryCreateTopicAsync(Token("admin"), _otherIssuerPort));
        Assert.Equal(Rejected, await TryCreateTopicAsync(_issuer.CreateToken("admin", TokenIssuer.Audience, -Hour)));
        Assert.Equal(Rejected, await TryCreateTopicAsync($"{parts[0]}.{parts[1]}.{Token("billing").Split('.')[2]}"));
        Assert.Equal(Rejected, await TryCreateTopicAsync($"{unsignedHeader}.{parts[1]}.{parts[2]}"));
        foreach (
            var name in (string[])["billing", "gitopskafka-operator", " gitopskafka-operator", " gitopskafka-node"]
        )
            Assert.Equal(Denied, await TryCreateTopicAsync(Token(name)));

        using var admins = environment.CreateAdmins(TimeProvider.System);
        var topic = new AclResource { Type = AclResourceType.Topic, Name = "billing.invoices" };
        await admins
            .For(SecuredBrokerEnvironment.Orders)
            .AddAclsAsync("billing", [new AclBinding(topic, AclOperation.Create, AclPermission.Allow, "*")], default);
        await Eventually.TrueAsync(
            async () => await TryCreateTopicAsync(Token("billing")) == Allowed,
            "the broker to apply the ACL"
        );
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Broker_needs_the_JWKS_endpoint_only_to_start(string version)
    {
        var environment = await StartAsync(version);
        var token = Token("admin");

        Assert.Equal(Allowed, await TryCreateTopicAsync(token));
        await _issuer.DisposeAsync();
        _isIssuerStopped = true;
        Assert.Equal(Allowed, await TryCreateTopicAsync(token));

        await environment.Broker.StopAsync(default);
        await Assert.ThrowsAsync<ChildProcessException>(() => environment.Broker.StartAsync(default));
        Assert.False(environment.Broker.IsRunning);
        Assert.Contains(
            "VerificationKeyResolver",
            await File.ReadAllTextAsync(environment.Broker.LogFile),
            StringComparison.Ordinal
        );
    }

    private string Token(string subject) => _issuer.CreateToken(subject);

    private async Task<SecuredBrokerEnvironment> StartAsync(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        return _environment = await SecuredBrokerEnvironment.StartAsync(
            TestDependencies.Current.KafkaDistributions.Single(kafka => kafka.Version.ToString() == version),
            spec =>
            {
                spec["listeners"]!.AsArray().Add(CreateListener("sso", _port, _issuer.Issuer));
                spec["listeners"]!.AsArray().Add(CreateListener("other", _otherIssuerPort, "another issuer"));
            },
            _ca.CertificatePem
        );
    }

    private JsonNode? CreateListener(string name, LoopbackPort port, string issuer)
    {
        var oauth = new ListenerOAuth
        {
            Issuer = issuer,
            JwksUrl = $"{_issuer.JwksEndpoint}",
            Audiences = ["unused", TokenIssuer.Audience],
            CaSecretRef = new SecretKeyRef { Name = "login-ca", Key = "ca.crt" },
        };
        var listener = new Listener
        {
            Name = name,
            Port = port.Number,
            Tls = true,
            Authentication = new ListenerAuthentication { Type = ListenerAuthenticationType.OAuth, Oauth = oauth },
        };
        return JsonSerializer.SerializeToNode(listener, ResourceJson.Options);
    }

    /// <summary>Returns whether the broker rejects the token, denies the request or allows it.</summary>
    private async Task<string> TryCreateTopicAsync(string token, LoopbackPort? port = null)
    {
        var config = new AdminClientConfig
        {
            BootstrapServers = (port ?? _port).Address,
            SecurityProtocol = SecurityProtocol.SaslSsl,
            SaslMechanism = SaslMechanism.OAuthBearer,
            SslCaPem = (await _environment!.GetOperatorCredentialsAsync()).TrustPem,
        };
        var rejection = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var expiry = TimeProvider.System.GetUtcNow().Add(Hour).ToUnixTimeMilliseconds();
        using var admin = new AdminClientBuilder(config)
            .SetOAuthBearerTokenRefreshHandler((client, _) => client.OAuthBearerSetToken(token, expiry, "client"))
            .SetLogHandler((_, _) => { })
            .SetErrorHandler(
                (_, error) =>
                {
                    if (error.Reason.Contains("invalid_token", StringComparison.Ordinal))
                        rejection.TrySetResult();
                }
            )
            .Build();
        var creation = admin.CreateTopicsAsync(
            [new Admin.TopicSpecification { Name = "billing.invoices", NumPartitions = 1 }],
            new Admin.CreateTopicsOptions { ValidateOnly = true, RequestTimeout = TimeSpan.FromSeconds(20) }
        );
        if (await Task.WhenAny(creation, rejection.Task) != creation)
            return Rejected;
        try
        {
            await creation;
            return Allowed;
        }
        catch (Admin.CreateTopicsException failure)
            when (failure.Results[0].Error.Code == ErrorCode.TopicAuthorizationFailed)
        {
            return Denied;
        }
    }
}
