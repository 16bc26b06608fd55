namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class ActionResultTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    [Fact]
    public void Each_replacement_reports_its_outcome_and_its_client_impact() =>
        OperatedCluster.Run($"{Spec(controllers: 3)}, monitoring: {{canary: {{enabled: true}}}}", async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");

            await cluster.WaitUntilAsync(() => Ended(cluster).Count == 2, minutes: 6);

            Assert.Equal(
                ["Completed replace orders-brokers-1", "Completed replace orders-controllers-1"],
                Ended(cluster).Select(result => $"{result.Outcome} {result.Action}")
            );
            Assert.Contains("% available", Ended(cluster)[0].ClientImpact);
        });

    [Fact]
    public void Action_that_a_commit_takes_reports_its_outcome() => OperatedCluster.Run(Spec(), async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");
            await cluster.PushAsync($"{Spec()}, image: 'example.com/kafka:4.3.1'");

            await cluster.WaitUntilAsync(() => Ended(cluster).Count > 0, minutes: 8);

            Assert.Empty(cluster.AutomaticChanges);
            Assert.Equal(ActionOutcome.Completed, Assert.Single(Ended(cluster)).Outcome);
        });

    [Fact]
    public void Drain_of_a_broker_that_returns_is_canceled() =>
        OperatedCluster.Run($"{Spec(brokers: 4)}, rebalance: {{throttleBytesPerSecond: 1Ki}}", async cluster =>
        {
            var (nodes, pod) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!.Key);
            nodes.FailNode(pod);
            await cluster.WaitUntilAsync(() => cluster.AutomaticChanges.Any(), minutes: 5);

            nodes.RestoreNode(pod);

            await cluster.WaitUntilAsync(() => Ended(cluster).Count > 0, minutes: 5);
            Assert.Equal(ActionOutcome.Canceled, Assert.Single(Ended(cluster)).Outcome);
        });

    private static List<AutomaticActionResult> Ended(OperatedCluster cluster) =>
        [.. AutomationStatus.Of(cluster.Live)?.Results?.Where(result => result.EndedAt is not null) ?? []];

    private static string Spec(int controllers = 1, int brokers = 3) =>
        $"controllers: {{replicas: {controllers}, {Storage}}}, brokers: {{replicas: {brokers}, {Storage}}}, "
        + "selfHealing: {replaceAfter: 1m, drainAfter: 2m}";
}
