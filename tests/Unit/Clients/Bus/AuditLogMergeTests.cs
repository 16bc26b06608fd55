using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class AuditLogMergeTests(MockBusFixture bus) : IClassFixture<MockBusFixture>
{
    [Fact]
    public void Merging_partitions_by_time_lets_the_verifier_retain_one_event_per_chain()
    {
        var auditLog = SampleAuditLog.Build([.. Enumerable.Range(0, 500).Select(i => (false, i % 7, i % 4))]);

        Assert.InRange(MaxRetainedEvents(auditLog), 100, 500);
        Assert.Equal(1, MaxRetainedEvents(AuditLogMerge.ByTime(auditLog.GroupBy(record => record.Partition))));
    }

    /// <summary>
    /// Each of the four partitions has more records than the reader fetches from a partition at a time.
    /// </summary>
    [Theory]
    [InlineData(2)]
    [InlineData(16)]
    public async Task Partitions_are_merged_by_time_even_when_they_share_consumers(int consumers)
    {
        const int Count = 6000;
        var options = bus.NewTopicOptions();
        await MockBusFixture.ProduceAtAsync(
            options,
            Enumerable.Range(0, Count).Select(second => (second % 4, SampleEvents.Noon.AddSeconds(second)))
        );

        var records = await new AuditLogReader(options, NullLogger<AuditLogReader>.Instance)
            .ReadMergedAsync(new AuditLogStart.Beginning(), consumers, CancellationToken.None)
            .ToListAsync();

        Assert.Equal(
            Enumerable.Range(0, Count).Select(second => SampleEvents.Noon.AddSeconds(second)),
            records.Select(record => record.Timestamp)
        );
    }

    private static int MaxRetainedEvents(IEnumerable<AuditLogRecord> records)
    {
        var verifier = new AuditLogVerifier([]);
        return records.Max(record =>
        {
            verifier.Add(record);
            return verifier.RetainedRecords;
        });
    }
}
