using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Credentials;

public sealed class UserSecretsTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly CertificateAuthority ClientsCa = CertificateAuthority.Create(
        "orders clients CA v1",
        TimeSpan.FromDays(1000),
        Now
    );

    private static readonly ClientAccess Access = new(
        [
            new ClientListener(
                "login",
                ListenerAuthenticationType.ScramSha512,
                "SASL_PLAINTEXT",
                "orders-bootstrap.streaming.svc:9093"
            ),
            new ClientListener("tls", ListenerAuthenticationType.Mtls, "SSL", "orders-bootstrap.streaming.svc:9094"),
        ],
        "-----BEGIN CERTIFICATE-----\ntrust\n",
        CaSecretOf(ClientsCa)
    );

    [Fact]
    public void Secret_has_Java_client_properties_for_each_listener_that_accepts_the_credential()
    {
        var secret = UserSecrets.Render(
            User("scram-sha-512"),
            "uid-1",
            new UserCredential.WithPassword(new Password("a\"b\\c€")),
            Access,
            "2027-01",
            version: null
        );

        Assert.Equal(
            ["ca.crt", "login.properties", "password", "username"],
            secret.At("data")!.Value.EnumerateObject().Select(file => file.Name).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            """
            bootstrap.servers=orders-bootstrap.streaming.svc:9093
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="checkout" password="a\\"b\\\\c\u20ac";

            """,
            ReadFile(secret, "login.properties")
        );
        Assert.Equal("2027-01", secret.Annotation(MetadataKeys.Rotate));
        Assert.True(secret.IsOwnedBy("uid-1"));
        Assert.True(UserSecrets.IsOwnedBy(User("mtls"), secret));
    }

    [Fact]
    public void Certificate_round_trips_and_is_included_in_the_properties()
    {
        var issued = UserCertificates.KeepOrIssue(
            null,
            User("mtls"),
            Access.ClientsCaSecret,
            new CertificateTimes(),
            Now
        )!;
        var secret = UserSecrets.Render(
            User("mtls"),
            "uid-1",
            new UserCredential.WithCertificate(issued),
            Access,
            null,
            version: null
        );

        var read = Assert.IsType<UserCredential.WithCertificate>(
            UserCredential.Read(secret, ListenerAuthenticationType.Mtls)
        );
        Assert.Equal(("CN=checkout", issued.Certificate), (read.Issued.Certificate.Subject, read.Issued.Certificate));
        Assert.Contains(
            "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\\n",
            ReadFile(secret, "tls.properties"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "ssl.truststore.certificates=-----BEGIN CERTIFICATE-----\\ntrust\\n\n",
            ReadFile(secret, "tls.properties"),
            StringComparison.Ordinal
        );
        Assert.Null(UserCredential.Read(secret, ListenerAuthenticationType.ScramSha512));
    }

    /// <summary>
    /// The Secret of a certificate from a public CA does not include that CA, because every system already trusts it.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Clients_trust_the_CA_of_a_user_provided_listener_certificate_if_its_Secret_has_one(bool secretHasCa)
    {
        var cluster = new KafkaCluster
        {
            Metadata = new ResourceMetadata { Name = "orders", Namespace = "streaming" },
            Spec = new KafkaClusterSpec
            {
                Version = "4.3.1",
                Listeners =
                [
                    new Listener
                    {
                        Name = "public",
                        Tls = true,
                        Authentication = new ListenerAuthentication { Type = ListenerAuthenticationType.ScramSha512 },
                    },
                ],
            },
            Status = new KafkaClusterStatus
            {
                Listeners = [new ListenerStatus { Name = "public", BootstrapServers = "kafka.example.com:443" }],
            },
        };
        var listenerSecrets = new Dictionary<string, KubeObject>
        {
            ["public"] = secretHasCa ? CaSecretOf(ClientsCa) : World.User().Manifest,
        };

        var secret = UserSecrets.Render(
            User("scram-sha-512"),
            "uid-1",
            new UserCredential.WithPassword(Password.Create()),
            ClientAccess.Of(cluster, trustSecret: null, clientsCaSecret: null, listenerSecrets),
            null,
            version: null
        );

        var truststoreLine = $"ssl.truststore.certificates={ClientsCa.CertificatesPem.ReplaceLineEndings("\\n")}\n";
        Assert.Equal(
            secretHasCa,
            ReadFile(secret, "public.properties").Contains(truststoreLine, StringComparison.Ordinal)
        );
        Assert.Equal(
            secretHasCa,
            ReadFile(secret, "public.properties").Contains("truststore", StringComparison.Ordinal)
        );
        Assert.Equal(secretHasCa, secret.At("data", "ca.crt") is not null);
    }

    [Theory]
    [InlineData("", 200, false)]
    [InlineData("", 250, true)]
    [InlineData(""", "validityDays":90,"renewalDays":30 """, 59, false)]
    [InlineData(""", "validityDays":90,"renewalDays":30 """, 61, true)]
    public void Certificate_is_renewed_before_it_expires(string extraFields, int days, bool isRenewed)
    {
        var user = User("mtls", extraFields);
        var first = UserCertificates.KeepOrIssue(null, user, Access.ClientsCaSecret, new CertificateTimes(), Now)!;

        Assert.Equal(
            isRenewed,
            UserCertificates.KeepOrIssue(first, user, Access.ClientsCaSecret, new CertificateTimes(), Now.AddDays(days))
                != first
        );
    }

    [Fact]
    public void Certificate_is_replaced_when_the_CA_changes_and_kept_while_no_CA_is_usable()
    {
        var first = UserCertificates.KeepOrIssue(
            null,
            User("mtls"),
            Access.ClientsCaSecret,
            new CertificateTimes(),
            Now
        )!;
        var otherCaSecret = CaSecretOf(
            CertificateAuthority.Create("orders clients CA v2", TimeSpan.FromDays(1000), Now)
        );

        Assert.NotEqual(
            first.Certificate,
            UserCertificates.KeepOrIssue(first, User("mtls"), otherCaSecret, new CertificateTimes(), Now)!.Certificate
        );
        Assert.Same(first, UserCertificates.KeepOrIssue(first, User("mtls"), null, new CertificateTimes(), Now));
        Assert.Null(UserCertificates.KeepOrIssue(null, User("mtls"), null, new CertificateTimes(), Now));
    }

    [Fact]
    public void ToString_never_exposes_a_password_or_key()
    {
        var password = Password.Create();
        var issued = UserCertificates.KeepOrIssue(
            null,
            User("mtls"),
            Access.ClientsCaSecret,
            new CertificateTimes(),
            Now
        )!;

        Assert.DoesNotContain(
            password.Reveal(),
            $"{password} {new UserCredential.WithPassword(password)}",
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "PRIVATE",
            $"{new UserCredential.WithCertificate(issued)} {Access}",
            StringComparison.Ordinal
        );
        Assert.NotEqual(password.Reveal(), Password.Create().Reveal());
    }

    private static KafkaUser User(string type, string extraFields = "") =>
        (KafkaUser)World.User($$""" "authentication":{"type":"{{type}}"{{extraFields}} } """).Value;

    private static string ReadFile(KubeObject secret, string file) =>
        Encoding.UTF8.GetString(secret.At("data", file)!.Value.GetBytesFromBase64());

    private static KubeObject CaSecretOf(CertificateAuthority ca) =>
        KubeObject.Of(
            ResourceType.Secrets,
            new System.Text.Json.Nodes.JsonObject
            {
                ["metadata"] = new System.Text.Json.Nodes.JsonObject
                {
                    ["name"] = "orders-clients-ca-key",
                    ["namespace"] = "streaming",
                },
                ["data"] = new System.Text.Json.Nodes.JsonObject
                {
                    ["ca.crt"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(ca.CertificatesPem)),
                    ["ca.key"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(ca.Key.Reveal())),
                },
            }
        );
}
