using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Tracing;
using GitOpsKafka.Tests.Unit.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Tracing;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class ReconcilerTraceTests : TracingTestBase
{
    [Fact]
    public async Task Poll_starts_a_trace_and_idle_polls_and_passes_export_nothing()
    {
        using var export = await StartExportAsync();
        await using var fixture = new ReconcilerFixture();
        await fixture.StartAsync();

        var path = await Collector.WaitForPathAsync(await Collector.WaitForAsync(span => span.Name == "publish"));
        Assert.Equal(["poll", "reconcile", "publish"], path.Select(span => span.Name));
        Assert.Equal(["fetch", "render", "validate", "reconcile"], NamesBelow(path[0]));
        Assert.Equal(["plan", "publish"], NamesBelow(path[1]));

        var before = Collector.Spans.Count;
        var tracker = Assert.Single(fixture.Sources.All);
        while (tracker.CompletedPolls < 10)
        {
            var version = tracker.Activity.Version;
            tracker.Changed.Raise();
            tracker.Trigger.Signal();
            await tracker.Activity.WaitAsync(version, CancellationToken.None);
        }

        await FlushAsync();
        Assert.Equal(before + 1, Collector.Spans.Count);
    }

    [Fact]
    public async Task Rejected_commit_has_its_rule_but_no_text_of_the_repository()
    {
        const string Manifest = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: orders, namespace: payments}
            spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3, config: {cleanup.policy: s3cret}}
            """;
        using var export = await StartExportAsync();
        await using var fixture = new ReconcilerFixture();
        var sha = fixture.PlatformRepository.Commit("main", ("s3cret.yaml", Manifest));
        await fixture.StartAsync();

        var validation = await Collector.WaitForAsync(span => span.Name == "validate");
        await Collector.WaitForAsync(span => span.Name == "reconcile");

        Assert.Equal(("KT-15", sha), (validation.Error, validation.Attribute(SpanTags.Commit)));
        var sent = string.Concat(Collector.Requests.Select(request => request.Body));
        Assert.DoesNotContain("s3cret", sent, StringComparison.Ordinal);
        Assert.DoesNotContain(fixture.PlatformRepository.Path, sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Newest_push_is_the_parent_and_coalesced_pushes_are_links()
    {
        using var export = await StartExportAsync();
        var traces = new SourceTraces();
        List<string> ids = [];
        for (var i = 0; i < 3; i++)
        {
            using var push = Spans.Start("push", ActivityKind.Server)!;
            traces.AddPush(push.Context);
            ids.Add(push.SpanId.ToString());
        }

        traces.StartPoll()!.Dispose();

        var poll = await Collector.WaitForAsync(span => span.Name == "poll");
        Assert.Equal(ids[2], poll.ParentId);
        Assert.Equal(ids[..2], poll.LinkedIds);
    }

    private IEnumerable<string> NamesBelow(OtlpSpan parent) => Collector.ChildrenOf(parent).Select(span => span.Name);
}
