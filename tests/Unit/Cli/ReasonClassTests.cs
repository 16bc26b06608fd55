using GitOpsKafka.Cli.Docs;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Compares the classes of the reasons with the remedies in the manual.</summary>
public sealed class ReasonClassTests
{
    private static readonly List<ReasonEntry> Obstacles = ReasonCatalog
        .Load()
        .FindAll(reason => reason.Category is "Failures and waits" or "Blocked changes" or "Policies and groups");

    [Fact]
    public void Reason_whose_remedy_is_to_wait_needs_no_user() =>
        Assert.DoesNotContain(Obstacles, reason =>
            AdvisesWaiting(reason) && ReasonClasses.Of(reason.Name) == ReasonClass.UserAction
        );

    [Fact]
    public void Reason_with_another_remedy_is_not_awaited_indefinitely() =>
        Assert.DoesNotContain(Obstacles, reason =>
            !AdvisesWaiting(reason) && ReasonClasses.Of(reason.Name) is ReasonClass.Progress or ReasonClass.Ordering
        );

    private static bool AdvisesWaiting(ReasonEntry reason) => reason.Remedy?[..4] is "Wait" or "None";
}
