using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Tests.Support.Events;
using static GitOpsKafka.Tests.Unit.EventClusters.SampleEventCluster;

namespace GitOpsKafka.Tests.Unit.EventClusters;

public sealed class RequestQueueTests
{
    private static readonly RequestQueue Empty = RequestQueue.Read(
        RequestQueue.RenderEmpty(Default.RequestsKey),
        Default
    );

    [Fact]
    public void Entries_are_read_back_in_order()
    {
        var queue = Enumerable.Range(1, 12).Aggregate(Empty, (result, number) => result.Add(Request($"c{number}")));

        Assert.Equal(queue.Entries.Select(entry => entry.Data.EventId), EventIds(Store(queue)));
    }

    [Fact]
    public void Repeated_request_is_queued_only_once_behind_the_running_one()
    {
        var queue = Empty.Add(Request("c1")).Add(Request("c1")).Add(Request("c1"));
        queue = queue.Add(Request("c1") with { EarlierRequests = 3 });

        Assert.Equal(2, queue.Entries.Count);
    }

    [Fact]
    public void Trace_context_is_stored_and_does_not_make_a_repetition_new()
    {
        var queue = Store(Empty.Add(Request("c1")).Add(Request("c1"), "second")).Add(Request("c1"), "third");

        Assert.Equal([null, "second"], queue.Entries.Select(entry => entry.TraceParent));
    }

    [Fact]
    public void Full_queue_drops_its_oldest_entries()
    {
        var plan = new string('x', 400_000);

        var queue = Enumerable
            .Range(1, 3)
            .Aggregate(Empty, (result, number) => result.Add(Request($"c{number}") with { PlanId = plan }));

        Assert.Equal(["c2/requested", "c3/requested"], EventIds(queue));
    }

    [Fact]
    public void Removing_an_entry_keeps_another_event_with_the_same_key()
    {
        var handled = Empty.Add(Request("c1")).Entries[0];

        Assert.Single(Empty.Add(Request("c2")).Remove(handled).Entries);
        Assert.Empty(Empty.Add(Request("c1")).Remove(handled).Entries);
    }

    [Fact]
    public void Entries_for_other_resources_are_ignored()
    {
        var otherManifest = JsonElement.Parse("""{"metadata":{"name":"orders","namespace":"streaming"}}""");

        var queue = Empty
            .Add(SampleEvents.Requested("c1", SampleEvents.Topic("orders")))
            .Add(Request("c2") with { Manifest = otherManifest })
            .Add(Request("c3"));

        Assert.Equal(["c3/requested"], EventIds(Store(queue)));
    }

    [Theory]
    [InlineData("not JSON")]
    [InlineData("null")]
    [InlineData("""{"type":"io.gitopskafka.future.v1","data":{}}""")]
    [InlineData("""{"type":"io.gitopskafka.change.requested.v1","data":{}}""")]
    public void Invalid_entry_is_ignored(string text)
    {
        var json = Empty.Add(Request("c1")).ToConfigMap().ToNode();
        json["data"]!["000000000002"] = text;

        Assert.Equal(
            ["c1/requested"],
            EventIds(RequestQueue.Read(KubeObject.Of(ResourceType.ConfigMaps, json), Default))
        );
    }

    [Theory]
    [InlineData("platform", 8, true)]
    [InlineData("platform", 7, false)]
    [InlineData("platform", 6, false)]
    [InlineData("other", 1, true)]
    public void Request_is_superseded_by_a_newer_commit_or_another_source(string source, long sequence, bool expected)
    {
        var queue = Empty.Add(Request("c1")).Add(Request("c2", source, sequence));

        Assert.Equal(expected, queue.IsSuperseded(queue.Entries[0]));
        Assert.False(queue.IsSuperseded(queue.Entries[1]));
    }

    [Theory]
    [InlineData(7, true)]
    [InlineData(6, false)]
    public void Request_is_superseded_by_another_manifest_unless_its_commit_is_older(long sequence, bool expected)
    {
        var corrected = With(Topic, "partitions", "99").Manifest.Json;

        var queue = Store(
            Empty.Add(Request("c1")).Add(Request("c2", sequence: sequence) with { Manifest = corrected })
        );

        Assert.Equal(expected, queue.IsSuperseded(queue.Entries[0]));
        Assert.False(queue.IsSuperseded(queue.Entries[1]));
    }

    [Fact]
    public void Request_of_a_former_leader_supersedes_nothing()
    {
        var term = new LeaderTerm("gitopskafka", "gitopskafka-reconciler", "uid", Epoch: 2);

        var queue = Empty
            .Add(Request("c1") with { Leader = term })
            .Add(Request("c2", sequence: 8) with { Leader = term with { Epoch = 1 } });

        Assert.False(Store(queue).IsSuperseded(queue.Entries[0]));
    }

    private static PlatformEvent.ChangeRequested Request(string id, string source = "platform", long sequence = 7)
    {
        var request = SampleEvents.Requested(id, Topic.Key, sequence);
        var commit = request.Cause.Commit with { Source = ResourceKey.Of("GitSource", "gitopskafka", source) };
        return request with { Manifest = Topic.Manifest.Json, Cause = request.Cause with { Commit = commit } };
    }

    private static RequestQueue Store(RequestQueue queue) => RequestQueue.Read(queue.ToConfigMap(), Default);

    private static List<string> EventIds(RequestQueue queue) => [.. queue.Entries.Select(entry => entry.Data.EventId)];
}
