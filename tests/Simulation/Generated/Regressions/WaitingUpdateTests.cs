using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>An update of a cluster waits for a Secret, so its manifest is not applied yet.</summary>
public sealed class WaitingUpdateTests
{
    private const string Listener =
        "  listeners: [{name: secure, port: 9093, tls: true, authentication: {type: none} }]\n";

    private const string WaitingListener = """
          listeners:
            - name: outside
              port: 9094
              type: nodeport
              tls: true
              authentication: {type: none}
              external: {certificateAndKey: {secretName: kafka-public} }

        """;

    private readonly BackupPlatform _platform = new() { HasBackup = false };

    [Fact]
    public void Revert_during_a_restart_of_the_reconciler_ends_the_update() =>
        _platform.Run(async () =>
        {
            await StartUpdateAsync();

            _platform.KillReconciler();
            _platform.PushAs("anna", "cluster.yaml", ClusterWith(Listener));
            await _platform.WaitAsync(minutes: 1);

            Assert.Single(_platform.Events.OfType<PlatformEvent.ChangeSuperseded>());
        });

    [Theory]
    [InlineData(true)]
    [SoakData(false)]
    public void Suspension_ends_the_update_and_it_resumes_unless_it_was_reverted(bool isReverted) =>
        _platform.Run(async () =>
        {
            await StartUpdateAsync();

            await SuspendAsync("true");
            if (isReverted)
                await _platform.CommitAsync("cluster.yaml", ClusterWith(Listener));
            Assert.Single(_platform.Events.OfType<PlatformEvent.ChangeSuperseded>());
            var earlier = _platform.Events.Count();
            await SuspendAsync("false");

            var requests = _platform.Events.Skip(earlier).OfType<PlatformEvent.ChangeRequested>();
            Assert.Equal(!isReverted, requests.Any(request => request.Resource.Kind == "KafkaCluster"));
        });

    private static string ClusterWith(string listeners) =>
        new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = OpenCluster.LinesWithoutListeners,
        }.ToYaml() + listeners;

    private async Task StartUpdateAsync()
    {
        await _platform.CommitAsync("cluster.yaml", ClusterWith(Listener));
        await _platform.WaitAsync(minutes: 5);
        await _platform.CommitAsync("cluster.yaml", ClusterWith(WaitingListener));
        Assert.Empty(_platform.Events.OfType<PlatformEvent.ChangeSuperseded>());
    }

    private async Task SuspendAsync(string value)
    {
        await _platform.ApplyAsync(
            ResourceKinds.Get("KafkaCluster").Type,
            $$"""
            {"metadata": {"name": "orders", "namespace": "streaming",
              "annotations": {"{{MetadataKeys.Suspend}}": "{{value}}"} } }
            """
        );
        await _platform.WaitAsync(minutes: 1);
    }
}
