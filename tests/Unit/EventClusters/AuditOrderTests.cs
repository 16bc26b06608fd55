using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.EventClusters;

/// <summary>Tests an audit log in which a request follows an outcome that has a later time.</summary>
public sealed class AuditOrderTests
{
    [Theory]
    [InlineData("KafkaCluster", EventCluster.Name)]
    [InlineData("KafkaUser", EventCluster.ReaderName)]
    public void Change_of_the_event_cluster_is_applied_if_the_spool_of_the_worker_drains_first(string kind, string name)
    {
        var log = CreateLog(ResourceKey.Of(kind, "gitopskafka", name));

        var change = Assert.Single(log.Changes());

        Assert.Equal("applied", change.Outcome);
        Assert.Equal(TimeSpan.FromSeconds(60), change.Duration);
        Assert.Equal([2L, 0L, 1L], log.EventsOf("c1").Select(entry => entry.Record.Offset));
    }

    [Fact]
    public void Other_resources_keep_the_order_of_the_topic()
    {
        var log = CreateLog(SampleEvents.Topic("orders"));

        Assert.Equal([0L, 1L, 2L], log.EventsOf("c1").Select(entry => entry.Record.Offset));
    }

    private static AuditLogContents CreateLog(ResourceKey resource) =>
        new(
            [
                CreateEntry(offset: 0, second: 1, new PlatformEvent.ChangeStarted("c1", resource, "worker-0", 1)),
                CreateEntry(offset: 1, second: 60, new PlatformEvent.ChangeApplied("c1", resource, [], 59_000, false)),
                CreateEntry(offset: 2, second: 0, SampleEvents.Requested("c1", resource)),
            ],
            0
        );

    private static AuditLogEntry CreateEntry(long offset, int second, PlatformEvent data)
    {
        var time = SampleEvents.Noon.AddSeconds(second);
        var link = EventChain.Seal(data, time, "/test", ChainHead.Start("test-1"), null);
        return new AuditLogEntry(new AuditLogRecord(0, offset, $"{data.About}", link.Bytes, time), link.Envelope);
    }
}
