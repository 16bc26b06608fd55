using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Worker.Clusters.Certificates;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>Tests authentication and authorization on a real broker that requires client certificates.</summary>
public sealed class SecuredAdminTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, string> NoConfig = [];

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Internal_listener_accepts_only_the_operator_and_allows_it_every_operation(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var environment = await SecuredBrokerEnvironment.StartAsync(
            TestDependencies.Current.KafkaDistributions.Single(kafka => kafka.Version.ToString() == version)
        );
        var time = new FakeTimeProvider();
        using var admins = environment.CreateAdmins(time);
        var started = Stopwatch.GetTimestamp();

        await AssertManagesTopicsAsync(admins.For(SecuredBrokerEnvironment.Orders));
        await AssertAltersBrokerConfigAsync(admins.For(SecuredBrokerEnvironment.Orders), environment.BrokerId);
        await AssertDescribesHealthAsync(admins.For(SecuredBrokerEnvironment.Orders), environment.BrokerId);
        await AssertUsesRenewedCertificateAsync(environment, time, admins.For(SecuredBrokerEnvironment.Orders));
        await AssertReloadsBrokerCertificateAsync(environment, admins.For(SecuredBrokerEnvironment.Orders));
        await AssertRejectsOtherCredentialsAsync(environment);
        await AssertReservedNamesHaveNoPermissionsAsync(environment);

        output.WriteLine($"Kafka {version}: {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
    }

    private static async Task AssertManagesTopicsAsync(IKafkaAdmin admin)
    {
        Assert.Single((await admin.DescribeClusterAsync(default)).Brokers);
        await admin.CreateTopicAsync(
            "bills.v1",
            2,
            1,
            new Dictionary<string, string> { ["retention.ms"] = "1000000" },
            default
        );
        await admin.AlterTopicConfigAsync(
            "bills.v1",
            new Dictionary<string, string?> { ["retention.ms"] = "2000000" },
            default
        );
        await admin.IncreasePartitionsAsync("bills.v1", 3, default);
        await Eventually.TrueAsync(
            async () =>
                (await admin.DescribeTopicsAsync(null, default)).GetValueOrDefault("bills.v1")
                    is { Partitions.Length: 3 } topic
                && topic.Config["retention.ms"] == "2000000",
            "the changes to topic bills.v1"
        );
        await admin.CreateTopicAsync("bills.v0", 1, 1, NoConfig, default);
        Assert.True(await admin.DeleteTopicAsync("bills.v0", default));
    }

    /// <summary>
    /// Per-broker configuration goes through the Confluent client. Cluster-wide configuration goes through the
    /// product's own implementation of the Kafka protocol.
    /// </summary>
    private static async Task AssertAltersBrokerConfigAsync(IKafkaAdmin admin, int broker)
    {
        await admin.AlterBrokerConfigAsync(
            broker,
            new Dictionary<string, string?> { ["log.cleaner.backoff.ms"] = "14000" },
            default
        );
        await admin.AlterBrokerConfigAsync(
            null,
            new Dictionary<string, string?> { ["message.max.bytes"] = "3000000" },
            default
        );

        await Eventually.TrueAsync(
            async () =>
                (await admin.DescribeBrokerConfigsAsync(default)).Brokers[broker] is var settings
                && settings.GetValueOrDefault("log.cleaner.backoff.ms", BrokerSetting.None).PerBroker == "14000"
                && settings.GetValueOrDefault("message.max.bytes", BrokerSetting.None).ClusterWide == "3000000",
            "the changes to the broker configuration"
        );
        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?> { ["node.id"] = "9" }, default)
        );
        Assert.True(rejection.IsRejection);
    }

    private static async Task AssertDescribesHealthAsync(IKafkaAdmin admin, int broker)
    {
        var view = await admin.DescribeHealthAsync(hasQuorum: true, default);

        Assert.Contains(view.Partitions, partition =>
            partition is { Topic: "bills.v1", IsOffline: false, IsUnderReplicated: false }
        );
        Assert.NotNull(Assert.IsType<Observed<QuorumView>.Known>(view.Quorum).Value.Leader);
        Assert.NotEmpty(Assert.IsType<Observed<ImmutableArray<LogDirView>>.Known>(view.LogDirs[broker]).Value);
    }

    private static async Task AssertUsesRenewedCertificateAsync(
        SecuredBrokerEnvironment environment,
        FakeTimeProvider time,
        IKafkaAdmin admin
    )
    {
        var before = await environment.GetOperatorCredentialsAsync();
        await environment.RenewOperatorCertificateAsync();
        Assert.NotEqual(before, await environment.GetOperatorCredentialsAsync());
        time.Advance(TimeSpan.FromSeconds(30));

        Assert.Contains("bills.v1", (await admin.DescribeTopicsAsync(null, default)).Keys);
    }

    /// <summary>The reload request uses the same listener whose certificate is replaced.</summary>
    private static async Task AssertReloadsBrokerCertificateAsync(
        SecuredBrokerEnvironment environment,
        IKafkaAdmin admin
    )
    {
        var probe = new TlsProbe(TimeProvider.System, TimeSpan.FromSeconds(5));
        var renewedThumbprint = await environment.RenewNodeCertificateAsync();
        Assert.NotEqual(
            renewedThumbprint,
            await probe.ThumbprintAsync("127.0.0.1", environment.Replication.Number, default)
        );

        await admin.ReloadCertificatesAsync(environment.BrokerId, "replication", default);

        await Eventually.TrueAsync(
            async () =>
                await probe.ThumbprintAsync("127.0.0.1", environment.Replication.Number, default) == renewedThumbprint,
            "the broker to present its new certificate"
        );
        Assert.True(await admin.DeleteTopicAsync("bills.v1", default));
    }

    private static async Task AssertRejectsOtherCredentialsAsync(SecuredBrokerEnvironment environment)
    {
        var operatorCredentials = await environment.GetOperatorCredentialsAsync();
        var now = TimeProvider.System.GetUtcNow();
        var foreignCa = Core.Certificates.CertificateAuthority.Create("Foreign CA", TimeSpan.FromDays(1), now);
        var foreignCertificate = operatorCredentials with
        {
            Certificate = CertificateIssuer.ForClient(
                foreignCa,
                null,
                "gitopskafka-operator",
                TimeSpan.FromHours(1),
                now
            ),
        };
        var wrongTrust = operatorCredentials with { TrustPem = foreignCa.CertificatesPem };
        var client = await environment.IssueClientCredentialsAsync("gitopskafka-operator");

        foreach (var credentials in new[] { null, foreignCertificate, wrongTrust, client })
            await AssertConnectionFailsAsync(environment.Replication.Address, credentials);
        AssertAnonymousConnectionFails(environment.Replication.Address, operatorCredentials.TrustPem);
        foreach (var credentials in new[] { foreignCertificate, wrongTrust, client })
            Assert.False((await AssertProtocolCallFailsAsync(environment, "127.0.0.1", credentials)).IsRejection);
        Assert.False((await AssertProtocolCallFailsAsync(environment, "127.0.0.1", null)).IsRejection);
        Assert.Contains(
            "RemoteCertificateNameMismatch",
            (await AssertProtocolCallFailsAsync(environment, "localhost", operatorCredentials)).Message,
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// A certificate from the clients CA grants no permissions, even if it has the name of the operator or of a node.
    /// </summary>
    private static async Task AssertReservedNamesHaveNoPermissionsAsync(SecuredBrokerEnvironment environment)
    {
        using var admin = Connect(
            environment.External,
            await environment.IssueClientCredentialsAsync("admin"),
            TimeSpan.FromSeconds(15)
        );
        await admin.CreateTopicAsync("clients.v1", 1, 1, NoConfig, default);
        foreach (var name in new[] { "gitopskafka-operator", "gitopskafka-node", "orders-brokers-0", "billing" })
        {
            using var client = Connect(
                environment.External,
                await environment.IssueClientCredentialsAsync(name),
                TimeSpan.FromSeconds(15)
            );
            var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
                client.CreateTopicAsync("clients.v2", 1, 1, NoConfig, default)
            );
            Assert.Contains("AuthorizationFailed", rejection.Message, StringComparison.Ordinal);
        }
    }

    private static async Task AssertConnectionFailsAsync(string bootstrap, KafkaCredentials? credentials)
    {
        using var admin = Connect(bootstrap, credentials, TimeSpan.FromSeconds(2));
        var failure = await Assert.ThrowsAsync<ServerApiException>(() => admin.DescribeClusterAsync(default));
        Assert.False(failure.IsRejection);
        Assert.DoesNotContain("BEGIN", failure.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Connects with TLS but without a client certificate.</summary>
    private static void AssertAnonymousConnectionFails(string bootstrap, string trust)
    {
        var config = new AdminClientConfig
        {
            BootstrapServers = bootstrap,
            SecurityProtocol = SecurityProtocol.Ssl,
            SslCaPem = trust,
        };
        using var anonymous = new AdminClientBuilder(config)
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();
        Assert.Throws<KafkaException>(() => anonymous.GetMetadata(TimeSpan.FromSeconds(2)));
    }

    private static Task<ServerApiException> AssertProtocolCallFailsAsync(
        SecuredBrokerEnvironment environment,
        string host,
        KafkaCredentials? credentials
    )
    {
        var broker = new BrokerView(environment.BrokerId, host, environment.Replication.Number, null);
        var security = new KafkaEndpoint("", credentials).CreateSecurity(TimeProvider.System);
        var calls = new BrokerCalls(security, TimeSpan.FromSeconds(5));
        var request = AlterConfigsMessage.ForAllBrokers(
            new Dictionary<string, string?> { ["message.max.bytes"] = "1" }
        );
        return Assert.ThrowsAsync<ServerApiException>(() => calls.RequestAnyAsync([broker], request, default));
    }

    private static KafkaAdmin Connect(string bootstrap, KafkaCredentials? credentials, TimeSpan timeout) =>
        new(bootstrap, timeout, credentials);
}
