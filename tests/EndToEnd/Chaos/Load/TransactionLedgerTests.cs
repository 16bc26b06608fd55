namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

public sealed class TransactionLedgerTests
{
    private readonly TransactionLedger _ledger = new();

    public TransactionLedgerTests()
    {
        _ledger.Record(TransactionOutcome.Committed, DateTimeOffset.UnixEpoch);
        _ledger.Record(TransactionOutcome.Aborted, DateTimeOffset.UnixEpoch.AddSeconds(1));
        _ledger.Record(TransactionOutcome.Unknown, DateTimeOffset.UnixEpoch.AddSeconds(5));
        _ledger.Record(TransactionOutcome.Committed, DateTimeOffset.UnixEpoch.AddSeconds(9));
    }

    [Theory]
    [InlineData(new[] { 0, 3 })]
    [InlineData(new[] { 0, 2, 3 })]
    public void Transaction_with_an_unknown_outcome_may_be_visible_or_not(int[] numbers) =>
        Assert.Empty(_ledger.FindViolations([numbers, numbers]));

    [Theory]
    [InlineData(new[] { 3 }, "acknowledged records are lost from partition 1: 0")]
    [InlineData(new[] { 0, 3, 3 }, "records are duplicated in partition 1: 3")]
    [InlineData(new[] { 3, 0 }, "records are reordered in partition 1: 0")]
    [InlineData(new[] { 0, 1, 3 }, "records that were never committed are visible in partition 1: 1")]
    [InlineData(new[] { 0, 2, 3 }, "transactions with an unknown outcome are visible in only some partitions: 2")]
    public void Each_broken_guarantee_is_reported(int[] numbers, string violation) =>
        Assert.Equal(
            [$"1 {violation}"],
            _ledger.FindViolations([
                [0, 3],
                numbers,
            ])
        );

    [Fact]
    public void Only_a_commit_ends_a_stall() => Assert.Equal(TimeSpan.FromSeconds(9), _ledger.LongestStall);
}
