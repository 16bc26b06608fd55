using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class LoggingTests
{
    private const string Role = "replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Plain = $"controllers: {{{Role}}}, brokers: {{{Role}}}";

    private const string Verbose = $$"""
        controllers: { {{Role}}, logging: {loggers: {org.apache.kafka.raft: TRACE} } },
        brokers: { {{Role}}, logging: {level: WARN, loggers: {kafka.server: DEBUG, kafka.server.KafkaApis: ERROR} } }
        """;

    [Fact]
    public void Levels_change_and_return_without_a_restart_although_the_worker_is_replaced() =>
        OperatedCluster.Run(Plain, async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            var preview = await cluster.PlanAsync(Verbose);
            await cluster.ApplyAsync(Verbose);

            Assert.Equal(2, Assert.Single(preview.Plan.Changes).Effects.OfType<SetLogLevels>().Count());
            Assert.Equal(["WARN", "ERROR", "DEBUG", "WARN", "WARN"], await LevelsAsync(cluster, 2));
            Assert.Equal(["INFO", "INFO", "INFO", "TRACE", "INFO"], await LevelsAsync(cluster, 1001));
            Assert.Contains(
                "{name: 'kafka.server', level: DEBUG}",
                cluster.Find(ResourceType.ConfigMaps, "orders-brokers-config")!.At("data", "log4j2.yaml").ToString()
            );

            cluster.Platform.Kill("worker");
            await cluster.ApplyAsync(Plain);
            await cluster.WaitAsync(1);

            Assert.All(await LevelsAsync(cluster, 2), level => Assert.Equal("INFO", level));
            Assert.All(await LevelsAsync(cluster, 1001), level => Assert.Equal("INFO", level));
            Assert.Empty(PodLogLevels.PendingIn(cluster.Live));
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Theory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public void Node_starts_with_the_declared_levels(string version) =>
        OperatedCluster.Run($"version: {version}, {Verbose}", async cluster =>
        {
            Assert.Equal(["WARN", "ERROR", "DEBUG", "WARN", "WARN"], await LevelsAsync(cluster, 2));
            Assert.Empty(PodLogLevels.PendingIn(cluster.Live));
        });

    [Fact]
    public void Manual_level_is_reverted_only_while_the_role_declares_levels() =>
        OperatedCluster.Run(Plain, async cluster =>
        {
            var manual = new Dictionary<string, string> { ["kafka.request.logger"] = "TRACE" };
            await cluster.Admin.SetLoggersAsync(Node(0), manual, default);
            await cluster.WaitAsync(3);
            Assert.Equal("TRACE", (await LevelsAsync(cluster, 0))[0]);

            await cluster.ApplyAsync(Verbose);
            await cluster.Admin.SetLoggersAsync(Node(0), manual, default);
            await cluster.WaitAsync(2);

            Assert.Equal("WARN", (await LevelsAsync(cluster, 0))[0]);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Suspension_keeps_a_manual_level_until_it_is_reverted_as_drift(bool isSource) =>
        OperatedCluster.Run(Verbose, async cluster =>
        {
            var manual = new Dictionary<string, string> { ["kafka.request.logger"] = "TRACE" };
            await cluster.SuspendAsync(isSource, isSuspended: true);
            await cluster.Admin.SetLoggersAsync(Node(0), manual, default);
            await cluster.WaitAsync(3);
            Assert.Equal("TRACE", (await LevelsAsync(cluster, 0))[0]);

            await cluster.SuspendAsync(isSource, isSuspended: false);
            await cluster.WaitAsync(3);

            Assert.Equal("WARN", (await LevelsAsync(cluster, 0))[0]);
            Assert.NotEmpty(cluster.Platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Fact]
    public void Format_restarts_only_its_role() => OperatedCluster.Run(Plain, async cluster =>
        {
            var (broker, controller) = (cluster.Pod("brokers-0")!.Uid, cluster.Pod("controllers-0")!.Uid);

            await cluster.ApplyAsync($"controllers: {{{Role}}}, brokers: {{{Role}, logging: {{format: json}}}}");

            Assert.NotEqual(broker, cluster.Pod("brokers-0")!.Uid);
            Assert.Equal(controller, cluster.Pod("controllers-0")!.Uid);
        });

    private static BrokerView Node(int id) => new(id, "", 0, null);

    /// <summary>Returns the levels in the order of their loggers' names, which ends with the root.</summary>
    private static async Task<string[]> LevelsAsync(OperatedCluster cluster, int node) =>
        [.. (await cluster.Admin.DescribeLoggersAsync(Node(node), default)).Values];
}
