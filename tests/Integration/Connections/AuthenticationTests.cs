using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;
using static GitOpsKafka.Core.Contracts.Connecting.ConnectionFailure;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Tests every kind of authentication, and the causes of its failures, against a real broker.</summary>
public sealed class AuthenticationTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly Dictionary<string, string> NoConfig = [];

    public static TheoryData<string> Versions => Campaign.IsSoak ? new() { "3.9.2", "4.3.1" } : new() { "4.3.1" };

    [SkippableTheory]
    [MemberData(nameof(Versions))]
    [Trait("Category", "Soak")]
    public async Task Both_clients_authenticate_on_every_listener_and_failures_name_their_cause(string version)
    {
        // Every client trusts only the issuing CA. All other tests use a root CA.
        using var root = new CertificateAuthority("root");
        await using var kafka = await SecuredKafka.StartAsync(version, root: root);

        foreach (var listener in Enum.GetValues<SecuredListener>())
            await AssertClientsWorkAsync(kafka, listener);
        await AssertCredentialFailuresAsync(kafka);
        await AssertTransportFailuresAsync(kafka);
        await AssertServerNameIsVerifiedAsync(kafka);
        await AssertOutlivesItsTokensAsync(kafka);
    }

    private async Task AssertServerNameIsVerifiedAsync(SecuredKafka kafka)
    {
        var named = kafka.Connection(SecuredListener.Tls) with { BootstrapServers = kafka.NamedAddress };
        await AssertFailsAsync(named, CertificateUntrusted, $"name 127.0.0.1, only for {SecuredKafka.ServerName}");
        await AssertFailsAsync(Expecting("other.example.com"), CertificateUntrusted, "name other.example.com");
        using var admin = Connect(Expecting(SecuredKafka.ServerName));
        await admin.CreateTopicAsync("named", 1, 1, NoConfig, default);

        ResolvedConnection Expecting(string name) => named with { Tls = named.Tls! with { ServerName = name } };
    }

    private static async Task AssertClientsWorkAsync(SecuredKafka kafka, SecuredListener listener)
    {
        var connection = ClientPropertiesResolver.Resolve(
            ClientPropertiesFile.Read(kafka.WriteJavaProperties(listener))
        );
        Assert.Equal(kafka.Connection(listener), connection);
        if (connection.Sasl is SaslSettings.OAuth oauth)
            connection = connection with { Sasl = oauth with { Extensions = new([new("logicalCluster", "lkc-1")]) } };
        var topic = $"orders.{listener}";
        using var admin = Connect(connection);
        await admin.CreateTopicAsync(topic, 1, 1, NoConfig, default);
        Assert.Contains(topic, (await admin.DescribeTopicsAsync([topic], default)).Keys);
        Assert.Equal(
            listener == SecuredListener.OAuth ? SecuredKafka.Admin : null,
            (await admin.DescribeClusterAsync(default)).TokenSubject
        );

        var security = new ClientSecurity(connection, TimeProvider.System);
        using var producer = security.Build(new ProducerBuilder<Null, string>(security.Configure()));
        await producer.ProduceAsync(topic, new Message<Null, string> { Value = "order 1" }).WaitAsync(Timeout);
        using var consumer = security.Build(
            new ConsumerBuilder<Null, string>(
                security.Configure(new ConsumerConfig { GroupId = "billing", EnableAutoCommit = false })
            )
        );
        Assert.Equal(1, consumer.QueryWatermarkOffsets(new TopicPartition(topic, 0), Timeout).High.Value);
        consumer.Assign(new TopicPartitionOffset(topic, 0, Offset.Beginning));
        Assert.Equal("order 1", consumer.Consume(Timeout).Message.Value);
    }

    private async Task AssertCredentialFailuresAsync(SecuredKafka kafka)
    {
        foreach (
            var listener in new[] { SecuredListener.Plain, SecuredListener.ScramSha256, SecuredListener.ScramSha512 }
        )
            await AssertFailsAsync(
                kafka.Connection(listener, password: "wrong-pencil"),
                AuthenticationFailed,
                "nvalid"
            );

        var mtls = kafka.Connection(SecuredListener.Mtls);
        using var otherCa = new CertificateAuthority("other");
        var (certificate, key) = otherCa.IssueClientCertificate(SecuredKafka.Admin);
        var foreign = mtls.Tls! with { CertificatePem = certificate, KeyPem = new SensitiveText(key) };
        await AssertFailsAsync(mtls with { Tls = foreign }, AuthenticationFailed, "rejected the client certificate");
        var anonymous = new TlsSettings { CaPem = kafka.CaPem };
        await AssertFailsAsync(mtls with { Tls = anonymous }, AuthenticationFailed, "requires a client certificate");

        var oauth = kafka.Connection(SecuredListener.OAuth);
        var client = (SaslSettings.OAuth)oauth.Sasl!;
        await AssertFailsAsync(
            oauth with
            {
                Sasl = client with { Audience = "other" },
            },
            AuthenticationFailed,
            "invalid_token"
        );
        await AssertFailsAsync(
            oauth with
            {
                Sasl = client with { CaPem = otherCa.CertificatePem },
            },
            TokenRequestFailed,
            "certificate"
        );
        await AssertFailsAsync(
            kafka.Connection(SecuredListener.OAuth, password: "wrong-pencil"),
            TokenRequestFailed,
            "HTTP 401 (invalid_client)"
        );
    }

    private async Task AssertTransportFailuresAsync(SecuredKafka kafka)
    {
        var scram = kafka.Connection(SecuredListener.ScramSha512);
        using var otherCa = new CertificateAuthority("other");
        using var closed = LoopbackPort.Reserve();
        var distrusting = scram with { Tls = new TlsSettings { CaPem = otherCa.CertificatePem } };
        await AssertFailsAsync(distrusting, CertificateUntrusted, "\"CN=secured-kafka\" is not trusted");
        await AssertFailsAsync(scram with { Tls = new TlsSettings() }, CertificateUntrusted, "is not trusted");
        await AssertFailsAsync(At(closed.Address), BrokerUnreachable, "refused");
        await AssertFailsAsync(
            distrusting with
            {
                BootstrapServers = $"{scram.BootstrapServers},{closed.Address}",
            },
            CertificateUntrusted,
            "is not trusted"
        );

        await AssertFailsAsync(scram with { Tls = null }, ProtocolMismatch, "the listener uses TLS");
        await AssertFailsAsync(At(kafka.Broker.BootstrapServers), ProtocolMismatch, "does not use TLS");
        await AssertFailsAsync(scram with { Sasl = null }, ProtocolMismatch, "authenticate with SCRAM-SHA-512");
        await AssertFailsAsync(At(kafka.Address(SecuredListener.Tls)), ProtocolMismatch, "does not use SASL");
        await AssertFailsAsync(At(kafka.Address(SecuredListener.Plain)), ProtocolMismatch, "use PLAIN");

        ResolvedConnection At(string address) => scram with { BootstrapServers = address };
    }

    /// <summary>The broker closes a connection that sends a request after its token has expired.</summary>
    private static async Task AssertOutlivesItsTokensAsync(SecuredKafka kafka)
    {
        // The last write on a connection has a fifth of this time to reach the broker.
        kafka.Issuer.Lifetime = TimeSpan.FromSeconds(15);
        var tokens = Campaign.IsSoak ? 3 : 2;
        var before = kafka.Issuer.Requests.Count;
        using var admin = Connect(kafka.Connection(SecuredListener.OAuth));
        var writes = 0;

        // A write is never repeated on another connection, so each one must find a valid session.
        while (kafka.Issuer.Requests.Count < before + tokens)
        {
            var change = new Dictionary<string, string?> { ["retention.ms"] = $"{1_000_000 + writes++}" };
            await admin.AlterTopicConfigAsync("orders.OAuth", change, default);
            await Task.Delay(100);
        }

        await admin.IncreasePartitionsAsync("orders.OAuth", 2, default);
        Assert.True(writes > 3, "The writes did not share their tokens.");
    }

    private async Task AssertFailsAsync(ResolvedConnection connection, ConnectionFailure cause, string text)
    {
        using var admin = Connect(connection);
        var started = Stopwatch.GetTimestamp();

        var read = await Assert.ThrowsAsync<ServerApiException>(() => admin.DescribeClusterAsync(default));
        output.WriteLine(
            $"{Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms, {read.ConnectionFailure}: {read.Message}"
        );
        var write = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.CreateTopicAsync("bills", 1, 1, NoConfig, default)
        );

        Assert.InRange(Stopwatch.GetElapsedTime(started), TimeSpan.Zero, Timeout / 4);
        foreach (var failure in new[] { read, write })
        {
            Assert.Contains(text, failure.Message, StringComparison.Ordinal);
            Assert.Equal((cause, false), (failure.ConnectionFailure, failure.IsRejection));
            Assert.DoesNotContain("pencil", failure.ToString(), StringComparison.Ordinal);
        }
    }

    private static KafkaAdmin Connect(ResolvedConnection connection) => new(connection, Timeout);
}
