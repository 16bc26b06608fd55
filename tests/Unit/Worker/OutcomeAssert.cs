namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Assertions about the outcome of a change.</summary>
internal static class OutcomeAssert
{
    /// <summary>Asserts that a server rejected the change for the given reason, so that it is not retried.</summary>
    public static Outcome.Failed Rejected(string reason, Outcome outcome)
    {
        var failed = Assert.IsType<Outcome.Failed>(outcome);
        Assert.Equal((reason, false), (failed.Reason, failed.IsRetried));
        return failed;
    }
}
