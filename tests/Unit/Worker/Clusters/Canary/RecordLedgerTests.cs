using GitOpsKafka.Worker.Clusters.Canary;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Canary;

public sealed class RecordLedgerTests
{
    private readonly RecordLedger _ledger = new(Guid.Empty);

    [Fact]
    public void Record_is_checked_again_after_an_election_a_reused_offset_or_a_failure()
    {
        var record = _ledger.Add(10, "a");
        Assert.Equal([record], _ledger.FindUnconfirmed(1, probeOffset: 11, leaderEpoch: 3));

        _ledger.Confirm(record, leaderEpoch: 3);

        Assert.Empty(_ledger.FindUnconfirmed(1, probeOffset: 11, leaderEpoch: 3));
        Assert.Equal([record], _ledger.FindUnconfirmed(1, probeOffset: 11, leaderEpoch: 4));
        Assert.Equal([record], _ledger.FindUnconfirmed(1, probeOffset: 10, leaderEpoch: 3));
        _ledger.ResetConfirmations();
        Assert.Equal([record], _ledger.FindUnconfirmed(1, probeOffset: 11, leaderEpoch: 3));
    }

    [Fact]
    public void Record_of_a_concurrent_probe_with_a_higher_offset_is_not_suspected()
    {
        var earlierRecords = _ledger.Acknowledged;
        _ledger.Add(11, "overtook the probe");
        _ledger.Add(10, "the probe");

        Assert.Empty(_ledger.FindUnconfirmed(earlierRecords, probeOffset: 10, leaderEpoch: 0));
    }

    [Fact]
    public void Ledger_is_bounded_and_releases_each_record_once()
    {
        var records = Enumerable.Range(0, 1000).Select(offset => _ledger.Add(offset, "")).ToList();
        Assert.Equal(RecordLedger.Capacity, _ledger.FindUnconfirmed(1000, 1000, 0).Count);

        _ledger.Expire(logStartOffset: 998);

        Assert.True(_ledger.Remove(records[998]));
        Assert.False(_ledger.Remove(records[998]));
        Assert.Equal([records[999]], _ledger.FindUnconfirmed(1000, 1000, 0));
    }
}
