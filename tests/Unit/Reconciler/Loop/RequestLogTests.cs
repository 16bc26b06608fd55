using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class RequestLogTests
{
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(5);

    private readonly FakeTimeProvider _time = new();
    private readonly RequestLog _log;

    public RequestLogTests() => _log = new RequestLog(_time, RepeatAfter);

    [Fact]
    public void Change_that_makes_progress_is_not_requested_again()
    {
        _log.Update(Plan(InProgress("restart orders-brokers-1, orders-brokers-2")));
        _time.Advance(RepeatAfter);
        var progressed = InProgress("restart orders-brokers-2");
        _log.Update(Plan(progressed));

        Assert.False(_log.IsDue(progressed));
    }

    [Fact]
    public void Stalled_change_is_requested_again()
    {
        var stalled = InProgress("restart orders-brokers-2");
        _log.Update(Plan(stalled));
        _time.Advance(RepeatAfter);
        _log.Update(Plan(stalled));

        Assert.True(_log.IsDue(stalled));
    }

    [Fact]
    public void Timeout_restarts_when_a_finished_change_begins_again()
    {
        var stalled = InProgress("restart orders-brokers-2");
        _log.Update(Plan(stalled));
        _log.Update(Plan());
        _time.Advance(RepeatAfter);
        _log.Update(Plan(stalled));

        Assert.False(_log.IsDue(stalled));
    }

    private static Plan Plan(params Change[] changes) => new(new string('b', 40), [.. changes]);

    private static Change InProgress(string remainingWork) =>
        new(
            new string('c', 40),
            World.OrdersCluster,
            ChangeOperation.Update,
            new Cause.FromCommit(World.Commit),
            null,
            default(JsonElement),
            [],
            [new ClusterEffect.RestartNodes([remainingWork], ["spec.version"])],
            null
        )
        {
            IsInProgress = true,
        };
}
