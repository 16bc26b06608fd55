using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class LeaderTermDeliveryTests
{
    private static readonly PlatformEvent.ChangeRequested Request = SampleEvents.Requested(
        "c1",
        SampleEvents.Topic("orders")
    );

    [Fact]
    public void Term_is_encoded_only_if_there_is_one()
    {
        Assert.DoesNotContain("leader", Encoding.UTF8.GetString(Seal(Request).Bytes.Span), StringComparison.Ordinal);

        var decoded = (DecodedEvent.Known)EventCodec.Decode(Seal(Term(3).AddTo(Request)).Bytes);

        Assert.Equal(Term(3), LeaderTerm.Of(decoded.Envelope.Data));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    public void Later_commit_ends_a_running_change_unless_it_comes_from_a_former_leader(int epoch, bool isSuperseded)
    {
        var running = Deliver(Term(2).AddTo(Request));

        running.Supersede(Deliver(Term(epoch).AddTo(SampleEvents.Requested("c2", Request.Resource, 8))));

        Assert.Equal(isSuperseded, running.Superseded.IsCancellationRequested);
    }

    [Fact]
    public void Change_is_open_while_the_request_of_the_new_leader_runs()
    {
        PlatformEvent[] events =
        [
            Term(1).AddTo(Request),
            Term(2).AddTo(Request),
            new PlatformEvent.ChangeSuperseded("c1", Request.Resource, 0) { FormerLeader = Term(1) },
            new PlatformEvent.ChangeStarted("c1", Request.Resource, "worker-1", 1),
        ];

        Assert.Single(AuditLogProjection.Of(events.Select(data => Seal(data).Envelope)).Open);
    }

    private static LeaderTerm Term(int epoch) => new("gitopskafka", "gitopskafka-reconciler", "uid-1", epoch);

    private static SealedEvent Seal(PlatformEvent data) =>
        EventChain.Seal(
            data,
            SampleEvents.Noon,
            "/reconciler",
            new ChainHead("reconciler-1", 0, EventChain.InitialValue),
            null
        );

    private static ChangeDelivery Deliver(PlatformEvent data)
    {
        var link = Seal(data);
        return new ChangeDelivery(
            new AuditLogRecord(0, 0, $"{data.About}", link.Bytes, SampleEvents.Noon),
            link.Envelope
        );
    }
}
