namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LoggingTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Heap = "jvm: {heap: 256Mi}";
    private const string Verbose = Heap + "\n    logging: {loggers: {org.apache.kafka.raft: TRACE} }";

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public Task Logger_is_raised_and_removed_on_brokers_and_controllers_without_a_restart(string version) =>
        LocalDiskScenario.RunAsync(
            platform,
            output,
            "",
            async scenario =>
            {
                var pods = await scenario.Express.Pods.GetUidsAsync();
                Assert.Equal(0, await CountVerbosePodsAsync(scenario, pods.Keys));

                await scenario.PushAsync(manifests => manifests.Replace(Heap, Verbose));
                await scenario.MeasureAsync("all nodes to log at TRACE", async () =>
                    await CountVerbosePodsAsync(scenario, pods.Keys) == 6
                );
                await scenario.PushAsync(manifests => manifests.Replace(Verbose, Heap));
                await scenario.MeasureAsync("all nodes to stop that", async () =>
                    await CountVerbosePodsAsync(scenario, pods.Keys) == 0
                );

                await scenario.WaitUntilReadyAsync("the cluster");
                Assert.Empty(await scenario.Express.Pods.ListRecreatedAsync(pods));
            },
            version: version
        );

    private static async Task<int> CountVerbosePodsAsync(LocalDiskScenario scenario, IEnumerable<string> pods)
    {
        var logs = await Task.WhenAll(pods.Select(pod => scenario.KubectlAsync("logs", "--since=3s", pod)));
        return logs.Count(log => log.Contains("] TRACE "));
    }
}
