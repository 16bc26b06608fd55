using GitOpsKafka.Tests.Unit.Reconciler.Loop;

namespace GitOpsKafka.Tests.Unit.Tracing;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class RelayTraceTests : TracingTestBase
{
    [Fact]
    public async Task Trace_of_a_push_continues_from_the_standby_to_the_leader()
    {
        using var export = await StartExportAsync();
        using var scenario = new HandoverTests();

        await scenario.Webhook_that_reaches_the_standby_triggers_the_leader();

        await FlushAsync();
        var pushes = Collector.Spans.Where(span => span.Name == "push").ToList();
        Assert.Equal(["KubernetesApiException", null, null], pushes.Select(push => push.Error));
        Assert.Equal("poll", Assert.Single(Collector.ChildrenOf(pushes[^1])).Name);
    }
}
