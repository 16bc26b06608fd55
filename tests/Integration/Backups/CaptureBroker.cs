using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Tests.Integration.Users;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// A real broker with an authorizer and a fast log cleaner. Its second listener requires TLS, a client certificate and
/// a SASL password.
/// </summary>
internal sealed class CaptureBroker : IAsyncDisposable
{
    public const string User = "anna";
    public const string Password = "pencil";

    private readonly TempFolder _folder = new("capture-broker");
    private readonly LoopbackPort _securePort = LoopbackPort.Reserve();
    private readonly KafkaBroker _broker;

    private CaptureBroker(KafkaBroker broker)
    {
        _broker = broker;
        Kafka = new SourceKafka(broker.BootstrapServers);
    }

    public SourceKafka Kafka { get; }

    public KafkaDistribution Distribution => _broker.Distribution;

    public string DataFolder => _broker.DataFolder;

    public string SecureBootstrap => _securePort.Address;

    public string CaFile => _folder.File("ca.pem");

    /// <summary>The key and the certificate of a client that the broker trusts.</summary>
    public string ClientPem { get; } = CreateClientPem();

    public static async Task<CaptureBroker> StartAsync(KafkaDistribution distribution)
    {
        var settings = new Dictionary<string, string>(AclTestBroker.AuthorizerConfig)
        {
            // With the short default of the tests, a busy machine could get the only broker fenced.
            ["broker.session.timeout.ms"] = "60000",
            ["log.cleaner.backoff.ms"] = "100",
            ["offsets.topic.num.partitions"] = "1",
            ["transaction.state.log.num.partitions"] = "1",
        };
        var broker = new CaptureBroker(await KafkaBroker.FormatNewAsync(default, distribution, settings));
        await broker.StartWithSecureListenerAsync();
        return broker;
    }

    /// <summary>Creates a key and a self-signed certificate.</summary>
    public static string CreateClientPem()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        var request = new CertificateRequest("CN=backup", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        return $"{key.ExportPkcs8PrivateKeyPem()}\n{certificate.ExportCertificatePem()}\n";
    }

    public async ValueTask DisposeAsync()
    {
        Kafka.Dispose();
        await _broker.DisposeAsync();
        _securePort.Dispose();
        _folder.Dispose();
    }

    private async Task StartWithSecureListenerAsync()
    {
        using var ca = new CertificateAuthority("capture");
        ca.WriteServerCertificate(_folder.File("tls.crt"), _folder.File("tls.key"));
        File.WriteAllText(CaFile, ca.CertificatePem);
        File.AppendAllText(_folder.File("tls.key"), File.ReadAllText(_folder.File("tls.crt")));
        using var client = X509Certificate2.CreateFromPem(ClientPem);
        File.WriteAllText(_folder.File("clients.pem"), client.ExportCertificatePem());
        await BrokerListeners.AddAsync(
            _broker,
            "SECURE",
            _securePort,
            "SASL_SSL",
            "ssl.keystore.type=PEM",
            $"ssl.keystore.location={_folder.File("tls.key")}",
            "ssl.truststore.type=PEM",
            $"ssl.truststore.location={_folder.File("clients.pem")}",
            "ssl.client.auth=required",
            "sasl.enabled.mechanisms=PLAIN",
            "plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required "
                + $"user_{User}=\"{Password}\";"
        );
    }
}
