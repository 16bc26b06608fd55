using GitOpsKafka.Tests.Simulation.Audit;

namespace GitOpsKafka.Tests.Simulation.Statuses;

public sealed class ClusterOutageTests : AuditScenario
{
    private static readonly ResourceKey User = ResourceKey.Parse("KafkaUser/streaming/billing");

    [Fact]
    public void Topics_and_users_are_unknown_during_a_long_outage_and_recover_without_a_change() =>
        Platform.Run(async () =>
        {
            await CommitAsync(
                TopicYaml(Topic),
                Manifest(User, "clusterRef: {name: orders}, quotas: {producerByteRate: 1Mi}")
            );
            var before = await StatesAsync();
            var requests = Platform.Events.OfType<PlatformEvent.ChangeRequested>().Count();
            Assert.All(before, state => Assert.StartsWith("True ", state));

            Platform.Environment.KafkaFaults.IsPartitioned = true;
            await Platform.WaitAsync(minutes: 1.5);
            Assert.Equal(before, await StatesAsync());
            await Platform.WaitAsync(minutes: 2);
            Assert.All(await StatesAsync(), state => Assert.StartsWith("Unknown ClusterUnreachable: ", state));

            Platform.KillWorker();
            Platform.Environment.KafkaFaults.IsPartitioned = false;
            await Platform.WaitAsync(minutes: 2);
            Assert.Equal(before, await StatesAsync());
            Assert.Equal(requests, Platform.Events.OfType<PlatformEvent.ChangeRequested>().Count());
        });

    private async Task<List<string>> StatesAsync()
    {
        var states = new List<string>();
        foreach (var key in new[] { Topic, User })
        {
            var status = (await Platform.FindAsync(key))!.At("status", "conditions")!.Value[0].GetProperty("status");
            states.Add($"{status} {await ConditionAsync(key, "Ready")}");
        }

        return states;
    }
}
