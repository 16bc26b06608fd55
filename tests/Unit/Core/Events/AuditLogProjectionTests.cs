using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Core.Events;

public sealed class AuditLogProjectionTests
{
    [Fact]
    public void Requested_change_is_open_until_its_outcome()
    {
        var start = new PlatformEvent.ChangeStarted("c1", SampleEvents.Topic("orders"), "worker-0", 1);
        var outcome = new PlatformEvent.ChangeApplied("c1", SampleEvents.Topic("orders"), [], 5, false);

        var started = Project(Requested("c1"), start);
        var applied = Project(Requested("c1"), start, outcome);

        Assert.Equal("c1", Assert.Single(started.Open).ChangeId);
        Assert.Single(started.Changes["c1"].Started);
        Assert.Empty(applied.Open);
        Assert.IsType<PlatformEvent.ChangeApplied>(applied.Changes["c1"].Outcome!.Data);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void Failure_ends_a_change_only_when_it_is_not_retried(bool isRetried, int open) =>
        Assert.Equal(
            open,
            Project(
                Requested("c1"),
                new PlatformEvent.ChangeFailed("c1", SampleEvents.Topic("orders"), "Refused", "No.", isRetried, 1)
            ).Open.Length
        );

    [Fact]
    public void Applied_change_stays_applied_when_a_restarted_worker_reads_its_request_again()
    {
        var topic = SampleEvents.Topic("orders");

        var projection = Project(
            Requested("c1"),
            new PlatformEvent.ChangeApplied("c1", topic, [], 5, false),
            new PlatformEvent.ChangeStarted("c1", topic, "worker-0", 1),
            new PlatformEvent.ChangeUnchanged("c1", topic)
        );

        Assert.IsType<PlatformEvent.ChangeApplied>(projection.Changes["c1"].Outcome!.Data);
    }

    [Fact]
    public void Applied_change_stays_applied_when_a_restarted_worker_finds_a_later_commit()
    {
        var topic = SampleEvents.Topic("orders");

        var projection = Project(
            Requested("c1"),
            new PlatformEvent.ChangeApplied("c1", topic, [], 5, false),
            new PlatformEvent.ChangeSuperseded("c1", topic, 2)
        );

        Assert.IsType<PlatformEvent.ChangeApplied>(projection.Changes["c1"].Outcome!.Data);
    }

    [Fact]
    public void Finished_change_reopens_when_it_is_requested_again() =>
        Assert.Single(
            Project(
                Requested("c1"),
                new PlatformEvent.ChangeUnchanged("c1", SampleEvents.Topic("orders")),
                Requested("c1")
            ).Open
        );

    [Theory]
    [InlineData(-60, false)]
    [InlineData(60, true)]
    public void Request_behind_the_outcome_reopens_the_change_only_if_it_is_newer(int seconds, bool isOpen)
    {
        var applied = Seal(new PlatformEvent.ChangeApplied("c1", SampleEvents.Topic("orders"), [], 5, false));
        var request = Seal(Requested("c1")) with { Time = SampleEvents.Noon.AddSeconds(seconds) };

        var change = AuditLogProjection.Of([applied, request]).Changes["c1"];

        Assert.Same(request, change.Requested);
        Assert.Equal(isOpen, change.IsOpen);
    }

    [Fact]
    public void Retried_change_ends_when_another_change_of_the_resource_replaces_it()
    {
        var failure = new PlatformEvent.ChangeFailed(
            "c1",
            SampleEvents.Topic("orders"),
            "KafkaUnreachable",
            "No.",
            true,
            1
        );

        Assert.Equal(
            "c1",
            Assert
                .Single(FailedAnd(SampleEvents.Requested("c2", SampleEvents.Topic("payments"))).Open, change =>
                    change.Resource.Name == "orders"
                )
                .ChangeId
        );
        Assert.Equal("c2", Assert.Single(FailedAnd(Requested("c2")).Open).ChangeId);
        Assert.Equal("c1", Assert.Single(FailedAnd(Requested("c1")).Open).ChangeId);

        AuditLogProjection FailedAnd(PlatformEvent next) => Project(Requested("c1"), failure, next);
    }

    [Fact]
    public void Change_that_fails_after_the_next_request_is_not_retried()
    {
        var projection = Project(
            Requested("c1"),
            Requested("c2"),
            new PlatformEvent.ChangeFailed("c1", SampleEvents.Topic("orders"), "UpdateUnconfirmed", "No.", true, 1)
        );

        Assert.Equal("c2", Assert.Single(projection.Open).ChangeId);
    }

    [Fact]
    public void Blocked_change_is_not_open() =>
        Assert.Empty(Project([.. SampleEvents.OneOfEach.OfType<PlatformEvent.ChangeBlocked>()]).Open);

    [Fact]
    public void Drift_event_alone_starts_no_change() =>
        Assert.Empty(Project([.. SampleEvents.OneOfEach.OfType<PlatformEvent.DriftDetected>()]).Changes);

    private static PlatformEvent.ChangeRequested Requested(string id) =>
        SampleEvents.Requested(id, SampleEvents.Topic("orders"));

    private static AuditLogProjection Project(params PlatformEvent[] events) =>
        AuditLogProjection.Of(events.Select(Seal));

    private static EventEnvelope Seal(PlatformEvent data) =>
        EventChain.Seal(data, SampleEvents.Noon, "/reconciler", ChainHead.Start("reconciler-1"), null).Envelope;
}
