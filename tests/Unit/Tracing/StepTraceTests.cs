using GitOpsKafka.Clients.Tracing;

namespace GitOpsKafka.Tests.Unit.Tracing;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class StepTraceTests : TracingTestBase
{
    private static readonly StepResult Waiting = new StepResult.Requeue("ClusterNotReady", "s3cret");

    [Fact]
    public async Task Repeated_steps_become_one_wait_and_messages_are_omitted()
    {
        using var export = await StartExportAsync();

        using (Spans.Start("change"))
        using (var trace = new StepTrace())
        {
            for (var i = 0; i < 100; i++)
                await trace.RunAsync(() => i == 50 ? RestartAsync() : Task.FromResult(Waiting));
            for (var i = 0; i < 100; i++)
                await Assert.ThrowsAsync<IOException>(() => trace.RunAsync(() => throw new IOException("s3cret")));
            await trace.RunAsync(() => Task.FromResult<StepResult>(new Outcome.Failed("Denied", "s3cret", false)));
        }

        var steps = Collector.ChildrenOf(await Collector.WaitForAsync(span => span.Name == "change"));
        Assert.Equal(
            [
                "step",
                "wait ClusterNotReady",
                "step restart orders-0",
                "wait ClusterNotReady",
                "step IOException",
                "wait IOException",
                "step Denied",
            ],
            steps.Select(span =>
                $"{span.Name} {span.Error}{span.Attribute("gitopskafka.reason")}{string.Concat(span.Events)}".TrimEnd()
            )
        );
        Assert.DoesNotContain(Collector.Requests, sent => sent.Body.Contains("s3cret", StringComparison.Ordinal));
    }

    private static Task<StepResult> RestartAsync()
    {
        var cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
        StepTrace.AddProgress(
            new("c1", cluster, "restart orders-0 because of s3cret", 1, 3) { RestartedPod = "orders-0" }
        );
        return Task.FromResult(Waiting);
    }
}
