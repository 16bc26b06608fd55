using System.Text.RegularExpressions;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.TestCluster;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// The source of a mirror: a broker with a TLS listener whose users have only the read permissions that the guide asks
/// for. The test itself uses the plaintext listener as a super user.
/// </summary>
internal sealed partial class LegacyKafka : IAsyncDisposable
{
    public const string Topic = "orders.v1";

    public const int Partitions = 3;

    public const string SecretName = "legacy-login";

    /// <summary>The password of both users. It has the special characters of JAAS and of config providers.</summary>
    public const string Password = "hunter2\"\\${secrets:a:b};";

    private readonly TempFolder _folder = new("legacy");
    private readonly CertificateAuthority _ca = new("Legacy CA");
    private readonly LoopbackPort _securePort = LoopbackPort.Reserve();
    private readonly string _host;

    private LegacyKafka(KafkaBroker broker, string host)
    {
        Broker = broker;
        _host = host;
    }

    /// <summary>Two users with the same permissions, so that a test can rotate the credential.</summary>
    public static string[] Users { get; } = ["mirror", "successor"];

    public KafkaBroker Broker { get; }

    public string SecureAddress => $"{_host}:{_securePort}";

    public KafkaConnectionSpec Connection =>
        new()
        {
            BootstrapServers = SecureAddress,
            Tls = new()
            {
                CaSecretRef = new() { Name = SecretName, Key = "ca.crt" },
            },
            Authentication = new()
            {
                Type = KafkaAuthenticationType.Plain,
                SecretRef = new() { Name = SecretName },
            },
        };

    /// <summary>Starts the broker and creates <see cref="Topic"/>.</summary>
    public static async Task<LegacyKafka> StartAsync(KafkaDistribution kafka, string host = LoopbackPort.Host)
    {
        var legacy = new LegacyKafka(await KafkaBroker.FormatNewAsync(default, kafka, host: host), host);
        try
        {
            await legacy.ConfigureAsync();
            await legacy.Broker.StartAsync(default);
            await legacy.CreateTopicAndAclsAsync();
            return legacy;
        }
        catch (Exception)
        {
            await legacy.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the data of the Secret that <see cref="Connection"/> references.</summary>
    public Dictionary<string, string> LoginOf(string user) =>
        new()
        {
            ["username"] = user,
            ["password"] = Password,
            ["ca.crt"] = _ca.CertificatePem,
        };

    /// <summary>Returns the requests to modify the cluster that the authorizer has denied.</summary>
    public async Task<string[]> ReadDeniedWritesAsync() =>
        Array.FindAll(await File.ReadAllLinesAsync(Broker.LogFile), DeniedWrite().IsMatch);

    public async ValueTask DisposeAsync()
    {
        await Broker.DisposeAsync();
        _securePort.Dispose();
        _ca.Dispose();
        _folder.Dispose();
    }

    private async Task ConfigureAsync()
    {
        _ca.WriteServerCertificate(_folder.File("tls.crt"), _folder.File("tls.key"), _host);
        var keystore = _folder.File("keystore.pem");
        await File.WriteAllTextAsync(
            keystore,
            await File.ReadAllTextAsync(_folder.File("tls.key")) + await File.ReadAllTextAsync(_folder.File("tls.crt"))
        );
        // The password is escaped once for JAAS and once for the properties file.
        var quoted = Password.Replace(@"\", @"\\\\").Replace("\"", @"\\""");
        var logins = string.Join(' ', Users.Select(user => $"user_{user}=\"{quoted}\""));
        var listeners = (await File.ReadAllLinesAsync(Broker.SettingsFile))
            .Where(line => line.Split('=')[0] is "listeners" or "advertised.listeners")
            .Select(line => $"{line},SECURE://{SecureAddress}");
        await File.AppendAllLinesAsync(
            Broker.SettingsFile,
            [
                .. listeners,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_SSL",
                "listener.name.secure.sasl.enabled.mechanisms=PLAIN",
                "listener.name.secure.plain.sasl.jaas.config="
                    + $"org.apache.kafka.common.security.plain.PlainLoginModule required {logins};",
                "listener.name.secure.ssl.keystore.type=PEM",
                $"listener.name.secure.ssl.keystore.location={keystore}",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS",
            ]
        );
    }

    private async Task CreateTopicAndAclsAsync()
    {
        using var admin = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = Broker.BootstrapServers }
        ).Build();
        var config = new Dictionary<string, string> { ["retention.ms"] = "86400000", ["flush.ms"] = "60000" };
        await admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = Topic,
                NumPartitions = Partitions,
                ReplicationFactor = 1,
                Configs = config,
            },
            new TopicSpecification
            {
                Name = "orders.drafts",
                NumPartitions = 1,
                ReplicationFactor = 1,
            },
        ]);
        await admin.CreateAclsAsync(
            Users.SelectMany(user =>
                new[]
                {
                    Allow(user, ResourceType.Topic, "orders.", AclOperation.Read),
                    Allow(user, ResourceType.Topic, "orders.", AclOperation.DescribeConfigs),
                    Allow(user, ResourceType.Group, "billing", AclOperation.Describe),
                }
            )
        );
    }

    private static AclBinding Allow(string user, ResourceType type, string prefix, AclOperation operation) =>
        new()
        {
            Pattern = new ResourcePattern
            {
                Type = type,
                Name = prefix,
                ResourcePatternType = ResourcePatternType.Prefixed,
            },
            Entry = new AccessControlEntry
            {
                Principal = $"User:{user}",
                Host = "*",
                Operation = operation,
                PermissionType = AclPermissionType.Allow,
            },
        };

    [GeneratedRegex(
        "is Denied operation = (WRITE|CREATE|ALTER|DELETE|READ)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DeniedWrite();
}
