using GitOpsKafka.Tests.Simulation.ExternalServices;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests the removal of two resources that declare one connector.</summary>
public sealed class SharedDelayTests : ServiceScenario
{
    private static readonly ResourceKey First = ResourceKey.Parse("ExternalKafkaConnect/streaming/first");
    private static readonly ResourceKey Second = ResourceKey.Parse("ExternalKafkaConnect/streaming/second");

    [Theory]
    [InlineData("deletionDelay: 8m", "")]
    [SoakData("", "deletionDelay: 8m")]
    [InlineData("deletionDelay: 1m", "deletionDelay: 8m")]
    public void Longest_delay_of_both_servers_applies(string older, string younger) =>
        Platform.Run(async () =>
        {
            var servers =
                Service(First, $"allowDeletion: true, {older}") + Service(Second, $"mode: Observe, {younger}");
            await CommitAsync(servers, Connector(First));
            await CommitAsync(servers, Connector(First), Connector(Second));
            Assert.NotNull(await Platform.FindAsync(KeyOn(Second)));

            await CommitAsync(servers);
            await Platform.WaitAsync(minutes: 5);

            var connect = Platform.Environment.Connects.Group(First);
            Assert.Single(await connect.DescribeConnectorsAsync(default));
            await Platform.WaitAsync(minutes: 4);
            Assert.Empty(await connect.DescribeConnectorsAsync(default));
        });

    private static ResourceKey KeyOn(ResourceKey server) => ResourceKey.Of("KafkaConnector", "streaming", server.Name);

    private static string Connector(ResourceKey server) =>
        Manifest(
            KeyOn(server),
            $"connectRef: {{kind: {server.Kind}, name: {server.Name}}}, connectorName: export, "
                + "class: FileStreamSource, config: {file: /a, topic: orders.v1}"
        );
}
