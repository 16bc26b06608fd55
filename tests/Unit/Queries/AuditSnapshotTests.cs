using CsCheck;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Unit.Core.Events;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class AuditSnapshotTests
{
    [Fact]
    public void Snapshot_is_intact_wherever_the_first_read_ends_in_each_partition() =>
        Gen.Select(SampleAuditLog.Generator, Gen.Int[0, 5].Array[3], Gen.Int[0, 3].Array[3])
            .Sample(
                (log, ends, growth) =>
                {
                    var snapshot = new AuditSnapshot();
                    var read = log.Where(record => record.Offset < ends[record.Partition]).ToList();
                    read.ForEach(snapshot.Add);

                    snapshot.FillGaps(
                        Unread().Where(record => record.Offset < ends[record.Partition] + growth[record.Partition])
                    );
                    snapshot.FillGaps(Unread());

                    Assert.False(snapshot.HasGaps);
                    Assert.Empty(AuditLogVerifier.Verify([.. read, .. snapshot.LateRecords]).Findings);

                    List<AuditLogRecord> Unread() =>
                        [
                            .. log.Where(record =>
                                record.Offset >= snapshot.NextOffsets.GetValueOrDefault(record.Partition)
                            ),
                        ];
                },
                iter: 500
            );

    [Fact]
    public void Later_records_that_fill_no_gap_are_omitted()
    {
        var log = SampleAuditLog.Build((false, 0, 1), (false, 1, 1), (false, 0, 3));
        var snapshot = new AuditSnapshot();
        snapshot.Add(log.Single(record => record.Partition == 1));

        Assert.True(snapshot.FillGaps(log.Where(record => record.Partition == 0)));

        Assert.Equal([log[0]], snapshot.LateRecords);
    }

    [Fact]
    public void Removed_event_remains_a_gap()
    {
        var log = SampleAuditLog.Build((false, 0, 1), (false, 0, 1), (false, 0, 1), (false, 0, 3));
        var snapshot = new AuditSnapshot();
        snapshot.Add(log[0]);
        snapshot.Add(log[2]);

        Assert.False(snapshot.FillGaps([log[3]]));

        Assert.True(snapshot.HasGaps);
    }
}
