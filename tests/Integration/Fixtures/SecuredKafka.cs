using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// A real broker that GitOpsKafka does not run, with the standard authorizer and one listener for each kind of
/// authentication. <see cref="Admin"/> and the clients of the plaintext listener are super users.
/// </summary>
internal sealed class SecuredKafka : IAsyncDisposable
{
    public const string Admin = "admin";

    /// <summary>A user that can authenticate on every listener, and has no ACLs.</summary>
    public const string Limited = "limited";

    /// <summary>The only name in the certificate of the listener at <see cref="NamedAddress"/>.</summary>
    public const string ServerName = "kafka.example.com";

    private const string Security = "org.apache.kafka.common.security";

    private readonly TempFolder _folder = new("secured-kafka");
    private readonly ConcurrentDictionary<string, (string Certificate, string Key)> _certificates = new();
    private readonly Dictionary<SecuredListener, LoopbackPort> _ports = Enum.GetValues<SecuredListener>()
        .ToDictionary(listener => listener, _ => LoopbackPort.Reserve());
    private readonly LoopbackPort _namedPort = LoopbackPort.Reserve();
    private KafkaBroker? _broker;

    private SecuredKafka(CertificateAuthority? root)
    {
        Ca = new CertificateAuthority("secured-kafka", root);
        Issuer = new TokenIssuer(Ca);
    }

    /// <summary>Issues the certificates of the broker, of the token issuer and of the clients.</summary>
    public CertificateAuthority Ca { get; }

    public string CaPem => Ca.CertificatePem;

    public TokenIssuer Issuer { get; }

    public KafkaBroker Broker => _broker!;

    /// <summary>The address of a TLS listener without authentication, whose certificate lacks that address.</summary>
    public string NamedAddress => _namedPort.Address;

    /// <summary>Starts the broker, or skips the test if that Kafka version is not installed.</summary>
    /// <param name="version">Null for the newest version.</param>
    /// <param name="settings">Further broker properties, which take precedence.</param>
    /// <param name="root">The CA that issues <see cref="Ca"/>. No client or server trusts it.</param>
    public static async Task<SecuredKafka> StartAsync(
        string? version = null,
        IReadOnlyDictionary<string, string>? settings = null,
        CertificateAuthority? root = null
    )
    {
        var dependencies = TestDependencies.Current;
        var skipReason = version is null ? dependencies.KafkaSkipReason : dependencies.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        var kafka = new SecuredKafka(root);
        try
        {
            await kafka.StartBrokerAsync(dependencies.Kafka(version), settings);
            return kafka;
        }
        catch
        {
            await kafka.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the initial password of a user, which is also its OAuth client secret.</summary>
    public static string PasswordOf(string user) => $"{user}-pencil";

    public string PrincipalOf(SecuredListener listener, string user = Admin) =>
        listener switch
        {
            SecuredListener.Tls => "User:ANONYMOUS",
            SecuredListener.Mtls => $"User:CN={user}",
            _ => $"User:{user}",
        };

    public string Address(SecuredListener listener) => _ports[listener].Address;

    /// <param name="password">Null for the initial password.</param>
    public ResolvedConnection Connection(SecuredListener listener, string user = Admin, string? password = null) =>
        new ConnectionSecrets(_ => SecretData(listener, user, password)).Resolve(Spec(listener, "kafka"), false);

    /// <summary>Returns a connection whose references all name one Secret, which has <see cref="SecretData"/>.</summary>
    public KafkaConnectionSpec Spec(SecuredListener listener, string secretName)
    {
        var ca = new SecretKeyRef { Name = secretName, Key = "ca.crt" };
        var oauth = new OAuthClientSpec { TokenEndpoint = Issuer.TokenEndpoint.ToString(), CaSecretRef = ca };
        return new KafkaConnectionSpec
        {
            BootstrapServers = Address(listener),
            Tls = new ConnectionTlsSpec { CaSecretRef = ca },
            Authentication =
                listener == SecuredListener.Tls
                    ? null
                    : new KafkaAuthenticationSpec
                    {
                        Type = Enum.Parse<KafkaAuthenticationType>(listener.ToString()),
                        SecretRef = new ObjectRef { Name = secretName },
                        Oauth = listener == SecuredListener.OAuth ? oauth : null,
                    },
        };
    }

    /// <param name="password">Null for the initial password.</param>
    public Dictionary<string, string> SecretData(SecuredListener listener, string user = Admin, string? password = null)
    {
        var data = new Dictionary<string, string>(StringComparer.Ordinal) { ["ca.crt"] = CaPem };
        if (listener == SecuredListener.Mtls)
            (data["tls.crt"], data["tls.key"]) = _certificates.GetOrAdd(user, Ca.IssueClientCertificate);
        else if (listener == SecuredListener.OAuth)
            (data["clientId"], data["clientSecret"]) = (user, password ?? PasswordOf(user));
        else if (listener != SecuredListener.Tls)
            (data["username"], data["password"]) = (user, password ?? PasswordOf(user));
        return data;
    }

    /// <summary>
    /// Writes a file for the <c>--command-config</c> of Kafka's tools, and returns its path. For OAuth, the tools also
    /// need the JVM options of <see cref="TokenIssuer.WriteTrustStore"/>.
    /// </summary>
    public string WriteJavaProperties(SecuredListener listener, string user = Admin)
    {
        var connection = Connection(listener, user);
        List<string> lines =
        [
            $"bootstrap.servers={Address(listener)}",
            $"security.protocol={connection.SecurityProtocol}",
            "ssl.truststore.type=PEM",
            $"ssl.truststore.location={_folder.File("ca.crt")}",
        ];
        if (connection.Tls is { CertificatePem: { } certificate, KeyPem: { } key })
        {
            File.WriteAllText(_folder.File($"{user}.pem"), key.Reveal() + certificate);
            lines.AddRange(["ssl.keystore.type=PEM", $"ssl.keystore.location={_folder.File($"{user}.pem")}"]);
        }

        if (connection.Sasl is { } sasl)
            lines.AddRange([$"sasl.mechanism={sasl.Mechanism}", .. JavaLogin(listener, user)]);
        var path = _folder.File($"{user}-{listener}.properties");
        File.WriteAllLines(path, lines);
        return path;
    }

    /// <summary>Sets the password for both SCRAM mechanisms, and waits until the broker accepts it.</summary>
    public async Task SetScramPasswordAsync(string user, string password)
    {
        var config = new AdminClientConfig { BootstrapServers = Broker.BootstrapServers };
        using var client = new AdminClientBuilder(config).SetLogHandler((_, _) => { }).Build();
        // Kafka allows only one alteration per user in a request.
        foreach (var mechanism in new[] { ScramMechanism.ScramSha256, ScramMechanism.ScramSha512 })
        {
            var change = new UserScramCredentialUpsertion
            {
                User = user,
                ScramCredentialInfo = new ScramCredentialInfo { Mechanism = mechanism, Iterations = 4096 },
                Password = Encoding.UTF8.GetBytes(password),
            };
            await client.AlterUserScramCredentialsAsync([change]);
        }

        var connection = Connection(SecuredListener.ScramSha512, user, password);
        await Eventually.TrueAsync(() => CanConnectAsync(connection), $"the broker to accept the password of {user}");
    }

    public async ValueTask DisposeAsync()
    {
        if (_broker is not null)
            await _broker.DisposeAsync();
        await Issuer.DisposeAsync();
        foreach (var port in _ports.Values)
            port.Dispose();
        _namedPort.Dispose();
        Ca.Dispose();
        _folder.Dispose();
    }

    private static async Task<bool> CanConnectAsync(ResolvedConnection connection)
    {
        using var admin = new KafkaAdmin(connection, TimeSpan.FromSeconds(30));
        try
        {
            await admin.DescribeClusterAsync(default);
            return true;
        }
        catch (ServerApiException failure) when (failure.ConnectionFailure is not null)
        {
            return false; // The broker has not loaded the password yet.
        }
    }

    private static string NameOf(SecuredListener listener) => listener.ToString().ToUpperInvariant();

    private string[] JavaLogin(SecuredListener listener, string user)
    {
        if (listener != SecuredListener.OAuth)
        {
            var module = listener == SecuredListener.Plain ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
            return
            [
                $"sasl.jaas.config={Security}.{module} required username=\"{user}\" password=\"{PasswordOf(user)}\";",
            ];
        }

        return
        [
            $"sasl.oauthbearer.token.endpoint.url={Issuer.TokenEndpoint}",
            $"sasl.login.callback.handler.class={Security}.oauthbearer.OAuthBearerLoginCallbackHandler",
            $"sasl.jaas.config={Security}.oauthbearer.OAuthBearerLoginModule required clientId=\"{user}\" "
                + $"clientSecret=\"{PasswordOf(user)}\" ssl.truststore.type=\"PEM\" "
                + $"ssl.truststore.location=\"{_folder.File("ca.crt")}\";",
        ];
    }

    private async Task StartBrokerAsync(KafkaDistribution distribution, IReadOnlyDictionary<string, string>? settings)
    {
        Ca.WriteServerCertificate(_folder.File("broker.crt"), _folder.File("broker.key"));
        var keystore = await File.ReadAllTextAsync(_folder.File("broker.key"));
        keystore += await File.ReadAllTextAsync(_folder.File("broker.crt"));
        await File.WriteAllTextAsync(_folder.File("broker.pem"), keystore);
        await File.WriteAllTextAsync(_folder.File("ca.crt"), CaPem);
        var properties = BrokerProperties();
        foreach (var (name, value) in settings ?? new Dictionary<string, string>())
            properties[name] = value;

        _broker = await KafkaBroker.FormatNewAsync(default, distribution, properties);
        _broker.JavaOptions = Issuer.WriteTrustStore(_folder.File("issuer.jks"));
        foreach (var (listener, port) in _ports)
        {
            var protocol = listener is SecuredListener.Tls or SecuredListener.Mtls ? "SSL" : "SASL_SSL";
            await BrokerListeners.ConfigureAsync(_broker, NameOf(listener), port, protocol, ListenerSettings(listener));
        }

        await File.WriteAllTextAsync(_folder.File("named.pem"), Ca.IssueKeyStore(ServerName));
        string[] named = [$"ssl.keystore.location={_folder.File("named.pem")}"];
        await BrokerListeners.ConfigureAsync(_broker, "NAMED", _namedPort, "SSL", named);
        await _broker.StartAsync(default);
        foreach (var user in new[] { Admin, Limited })
        {
            Issuer.SetClient(user, PasswordOf(user));
            await SetScramPasswordAsync(user, PasswordOf(user));
        }
    }

    private Dictionary<string, string> BrokerProperties() =>
        new(StringComparer.Ordinal)
        {
            ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            ["super.users"] = $"User:ANONYMOUS;User:{Admin};User:CN={Admin}",
            ["ssl.keystore.type"] = "PEM",
            ["ssl.keystore.location"] = _folder.File("broker.pem"),
            ["ssl.truststore.type"] = "PEM",
            ["ssl.truststore.location"] = _folder.File("ca.crt"),
        };

    private string[] ListenerSettings(SecuredListener listener) =>
        listener switch
        {
            SecuredListener.Mtls => ["ssl.client.auth=required"],
            SecuredListener.Plain =>
            [
                "sasl.enabled.mechanisms=PLAIN",
                $"plain.sasl.jaas.config={Security}.plain.PlainLoginModule required "
                    + $"user_{Admin}=\"{PasswordOf(Admin)}\" user_{Limited}=\"{PasswordOf(Limited)}\";",
            ],
            SecuredListener.ScramSha256 =>
            [
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                $"scram-sha-256.sasl.jaas.config={Security}.scram.ScramLoginModule required;",
            ],
            SecuredListener.ScramSha512 =>
            [
                "sasl.enabled.mechanisms=SCRAM-SHA-512",
                $"scram-sha-512.sasl.jaas.config={Security}.scram.ScramLoginModule required;",
            ],
            SecuredListener.OAuth =>
            [
                "sasl.enabled.mechanisms=OAUTHBEARER",
                $"oauthbearer.sasl.jaas.config={Security}.oauthbearer.OAuthBearerLoginModule required;",
                $"oauthbearer.sasl.server.callback.handler.class={Security}.oauthbearer.OAuthBearerValidatorCallbackHandler",
                $"sasl.oauthbearer.jwks.endpoint.url={Issuer.JwksEndpoint}",
                $"sasl.oauthbearer.expected.issuer={Issuer.Issuer}",
                $"sasl.oauthbearer.expected.audience={TokenIssuer.Audience}",
                "oauthbearer.connections.max.reauth.ms=3600000",
            ],
            _ => [],
        };
}
