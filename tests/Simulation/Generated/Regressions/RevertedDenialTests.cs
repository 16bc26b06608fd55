using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class RevertedDenialTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    /// <summary>The worker would otherwise apply the reverted manifest if the denial ended.</summary>
    [Fact]
    public void Revert_supersedes_an_update_that_the_webhook_denies()
    {
        var history = new WrittenHistory("connect-tenant");
        var installed = history.Manifests;

        var steps = history
            .Edit("KafkaConnector", connector => connector["spec"]!["connectRef"]!["namespace"] = "first")
            .Commit(installed)
            .Run();

        var events = steps[2].Events;
        Assert.Single(events.OfType<PlatformEvent.ChangeSuperseded>());
        Assert.Empty(events.OfType<PlatformEvent.ChangeFailed>());
    }

    /// <summary>The live cluster matches Git after the revert, so the plan has no change for it.</summary>
    [Fact]
    public void Revert_stops_a_cluster_update_that_waits_for_a_Secret()
    {
        var platform = new BackupPlatform { HasBackup = false };
        var installed = new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = OpenCluster.LinesWithoutListeners,
        };
        const string Listener = "  listeners: [{name: secure, port: 9093, tls: true, authentication: {type: none} }]\n";
        const string WaitingListener = """
              listeners:
                - name: outside
                  port: 9094
                  type: nodeport
                  tls: true
                  authentication: {type: none}
                  external: {certificateAndKey: {secretName: kafka-public} }

            """;
        var certificates = new ObjectKey(ResourceType.Secrets, "streaming", "orders-brokers-certs");
        platform.Run(async () =>
        {
            await platform.CommitAsync("cluster.yaml", installed.ToYaml() + Listener);
            await platform.WaitAsync(minutes: 5);
            var issued = (await platform.FindAsync(certificates))!.ResourceVersion;

            await platform.CommitAsync("cluster.yaml", installed.ToYaml() + WaitingListener);
            Assert.Empty(platform.Events.OfType<PlatformEvent.ChangeSuperseded>());
            await platform.CommitAsync("cluster.yaml", installed.ToYaml() + Listener);

            Assert.Single(platform.Events.OfType<PlatformEvent.ChangeSuperseded>());
            Assert.Equal(issued, (await platform.FindAsync(certificates))!.ResourceVersion);
            Assert.True((await platform.FindAsync(Cluster))!.IsConditionTrue("Ready"));
        });
    }
}
