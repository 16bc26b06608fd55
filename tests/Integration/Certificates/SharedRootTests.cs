using Confluent.Kafka;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>Two clusters have their CAs under one root. librdkafka connects to a real node of one of them.</summary>
public sealed class SharedRootTests
{
    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Node_rejects_the_certificates_of_the_other_cluster(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        var now = TimeProvider.System.GetUtcNow();
        using var root = new CompanyRoot(now);
        await using var orders = await SecuredBrokerEnvironment.StartAsync(
            TestDependencies.Current.Kafka(version),
            root: root
        );
        var (chain, key) = root.IssueCa("payments");
        var payments = Assert.IsType<CaReadResult.Usable>(
            Core.Certificates.CertificateAuthority.Read(chain, new PrivateKeyPem(key), now)
        );
        var replication = orders.Replication.Address;
        var ownOperator = (await orders.GetOperatorCredentialsAsync()).Certificate;

        using var admins = orders.CreateAdmins(TimeProvider.System);
        await admins
            .For(SecuredBrokerEnvironment.Orders)
            .CreateTopicAsync("orders.v1", 1, 1, new Dictionary<string, string>(), default);
        Assert.True(IsAccepted(replication, root, ownOperator));
        Assert.True(IsAccepted(orders.External, root, (await orders.IssueClientCredentialsAsync("admin")).Certificate));
        Assert.False(IsAccepted(orders.External, root, ownOperator));
        foreach (var name in (string[])["gitopskafka-operator", "orders-brokers-0", "admin"])
        {
            var foreign = CertificateIssuer.ForClient(payments.Ca, null, name, TimeSpan.FromHours(1), now);
            var user = (await orders.IssueClientCredentialsAsync(name)).Certificate;
            Assert.False(IsAccepted(replication, root, foreign), $"{name} of the other cluster on the internal port");
            Assert.False(IsAccepted(orders.External, root, foreign), $"{name} of the other cluster as a client");
            Assert.False(IsAccepted(replication, root, user), $"the user {name} on the internal port");
        }
    }

    /// <summary>Returns false only after a TLS alert, so that a slow broker does not count as a rejection.</summary>
    private static bool IsAccepted(string address, CompanyRoot root, IssuedCertificate certificate)
    {
        using var folder = new TempFolder("client-certificate");
        File.WriteAllText(folder.File("chain.pem"), certificate.ChainPem);
        using var alert = new ManualResetEventSlim();
        var config = new AdminClientConfig
        {
            BootstrapServers = address,
            SecurityProtocol = SecurityProtocol.Ssl,
            SslCaPem = root.Pem,
            SslCertificateLocation = folder.File("chain.pem"),
            SslKeyPem = certificate.Key.Reveal(),
        };
        using var client = new AdminClientBuilder(config)
            .SetLogHandler(
                (_, log) =>
                {
                    if (log.Message.Contains("SSL alert number", StringComparison.Ordinal))
                        alert.Set();
                }
            )
            .Build();
        for (var attempt = 0; !alert.IsSet; attempt++)
        {
            try
            {
                client.GetMetadata(TimeSpan.FromSeconds(1));
                return true;
            }
            catch (KafkaException) when (attempt < 30)
            {
                // The handshake is slow, or the log has the alert.
            }
        }

        return false;
    }
}
