using GitOpsKafka.Reconciler.Git.History;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class RevisionSequenceTests
{
    private readonly RevisionSequence _sequence = new();

    [Fact]
    public void Commit_recorded_in_the_cluster_keeps_its_sequence_number()
    {
        _sequence.RaiseTo(7, "aaaa");

        Assert.Equal(7, _sequence.Next("aaaa", 3));
    }

    [Fact]
    public void Clock_affects_only_new_commits_and_never_lowers_the_sequence_number()
    {
        _sequence.RaiseTo(7, "aaaa");
        _sequence.AdvanceTo(DateTimeOffset.FromUnixTimeMilliseconds(5000));
        var recorded = _sequence.Next("aaaa", 1);
        var next = _sequence.Next("bbbb", 1);
        _sequence.AdvanceTo(DateTimeOffset.FromUnixTimeMilliseconds(4000));

        Assert.Equal((7L, 5000L, 5001L), (recorded, next, _sequence.Next("cccc", 1)));
    }

    [Fact]
    public void New_commit_gets_a_higher_sequence_number_even_on_a_shorter_branch()
    {
        _sequence.RaiseTo(7, "aaaa");

        Assert.Equal(8, _sequence.Next("bbbb", 3));
    }
}
