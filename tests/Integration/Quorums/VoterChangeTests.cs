using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Rules.KafkaSettings;
using CertificateAuthority = GitOpsKafka.Core.Certificates.CertificateAuthority;

namespace GitOpsKafka.Tests.Integration.Quorums;

/// <summary>Checks what the scaling of a quorum assumes of Kafka, with mutual TLS and ACLs.</summary>
[Trait("Category", "Soak")]
public sealed class VoterChangeTests
{
    private const string ClusterId = "-rdersOrdersOrdersOrdA";
    private const int Broker = 0;

    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();

    private readonly CertificateAuthority _ca = CertificateAuthority.Create("orders", Lifetime, Now);

    [SkippableFact]
    public async Task Each_upgrade_is_finalized_after_the_removal_of_a_controller()
    {
        string[] versions = ["3.9.2", "4.2.1", "4.3.1"];
        Array.ForEach(versions, KafkaProcesses.Require);
        await using var servers = new KafkaProcesses(versions[0]);
        using var admin = await StartAsync(servers, voters: [1000, 1001], knownToBroker: [1000]);
        var quorum = new QuorumAddress(ClusterId, "CONTROLLER", HasTls: true, [servers.ViewOf(1000)]);
        var leaving = (await admin.DescribeQuorumAsync(default)).Voters.Single(voter => voter.Id == 1001);
        await admin.RemoveVoterAsync(ClusterId, leaving.Id, leaving.Directory!, direct: null, default);
        await servers.StopAsync(leaving.Id);

        foreach (var version in versions[1..])
        {
            await servers.StopAsync(Broker);
            await servers.StopAsync(1000);
            servers.Version = version;
            await servers.StartAsync(1000, Broker);
            await WaitForVotersAsync(admin);
            var levels = KafkaVersions.Find(version)!.Features;
            var blocked = await Assert.ThrowsAsync<ServerApiException>(() =>
                admin.UpgradeFeaturesAsync(levels, validateOnly: false, default)
            );
            Assert.Contains("Controller 1001", blocked.Message, StringComparison.Ordinal);
            Assert.Equal(IKafkaFeatures.UnsupportedLevel, blocked.Code);
            await Assert.ThrowsAsync<ServerApiException>(() =>
                admin.RefreshRemovedControllersAsync(quorum with { ClusterId = "another" }, default)
            );

            Assert.Equal(1001, Assert.Single(await admin.RefreshRemovedControllersAsync(quorum, default)));

            await admin.UpgradeFeaturesAsync(levels, validateOnly: false, default);
            await KafkaProcesses.WaitUntilAsync(
                async () =>
                    (await admin.DescribeFeaturesAsync(default)).Finalized[MetadataVersions.Feature]
                    == levels[MetadataVersions.Feature],
                "the broker to report the new metadata version"
            );
        }
    }

    /// <summary>
    /// Two of three voters stand for three of five. The broker also has the address of a removed one.
    /// </summary>
    [SkippableFact]
    public async Task Broker_finds_a_leader_that_it_does_not_know_through_any_voter_that_it_knows()
    {
        KafkaProcesses.Require("4.3.1");
        await using var servers = new KafkaProcesses("4.3.1");
        using var admin = await StartAsync(servers, voters: [1000, 1001, 1002], knownToBroker: [1000, 1001, 1003]);
        var leader = (await admin.DescribeQuorumAsync(default)).Leader!.Value;

        for (var elections = 0; elections == 0 || leader != 1002; elections++)
        {
            Assert.InRange(elections, 0, 20);
            var stopped = leader;
            await servers.KillAsync(stopped);
            await KafkaProcesses.WaitUntilAsync(
                async () => (leader = (await admin.DescribeQuorumAsync(default)).Leader ?? stopped) != stopped,
                "the broker to forward a request to the new leader"
            );
            await admin.CreateTopicAsync($"orders.v{elections}", 1, 1, new Dictionary<string, string>(), default);
            await servers.StartAsync(stopped);
            await WaitForVotersAsync(admin);
        }
    }

    private static Task WaitForVotersAsync(KafkaAdmin admin) =>
        KafkaProcesses.WaitUntilAsync(
            async () =>
                (await admin.DescribeQuorumAsync(default)).Voters.All(voter =>
                    voter.SinceCaughtUp < TimeSpan.FromSeconds(2)
                ),
            "the voters to catch up"
        );

    private async Task<KafkaAdmin> StartAsync(KafkaProcesses servers, int[] voters, int[] knownToBroker)
    {
        var node = CertificateIssuer.ForNode(_ca, null, new NodeNames("node", ["127.0.0.1"]), Lifetime, Now);
        await File.WriteAllTextAsync(servers.Folder.File("node.pem"), node.RevealKeystore());
        await File.WriteAllTextAsync(servers.Folder.File("ca.pem"), _ca.CertificatesPem);
        foreach (var id in voters)
        {
            await ConfigureAsync(servers, id, voters);
            await servers.FormatAsync(id, ClusterId, servers.InitialVoters(voters));
        }
        await servers.StartAsync(voters);
        await ConfigureAsync(servers, Broker, knownToBroker);
        await servers.FormatAsync(Broker, ClusterId);
        await servers.StartAsync(Broker);

        var credentials = new KafkaCredentials(
            _ca.CertificatesPem,
            CertificateIssuer.ForClient(_ca, null, "operator", Lifetime, Now)
        );
        var admin = new KafkaAdmin(servers.AddressesOf(Broker), TimeSpan.FromSeconds(60), credentials);
        await WaitForVotersAsync(admin);
        return admin;
    }

    private static Task ConfigureAsync(KafkaProcesses servers, int id, int[] bootstrap) =>
        servers.ConfigureAsync(
            id,
            $"node.id={id}",
            $"process.roles={(id == Broker ? "broker" : "controller")}",
            $"listeners={(id == Broker ? "REPLICATION" : "CONTROLLER")}://{servers.AddressesOf(id)}",
            $"controller.quorum.bootstrap.servers={servers.AddressesOf(bootstrap)}",
            "controller.listener.names=CONTROLLER",
            "inter.broker.listener.name=REPLICATION",
            "listener.security.protocol.map=CONTROLLER:SSL,REPLICATION:SSL",
            "ssl.client.auth=required",
            "ssl.keystore.type=PEM",
            $"ssl.keystore.location={servers.Folder.File("node.pem")}",
            "ssl.truststore.type=PEM",
            $"ssl.truststore.location={servers.Folder.File("ca.pem")}",
            "ssl.principal.mapping.rules=RULE:^CN=([^,]+).*$/$1/",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:node;User:operator"
        );
}
