using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class EventTypeFilterTests
{
    [Fact]
    public void Published_event_is_skipped_without_decoding_unless_its_type_is_selected()
    {
        var filter = new EventTypeFilter(new PumpOptions().EventTypes);

        Assert.All(SampleEvents.OneOfEach, data =>
        {
            var link = EventChain.Seal(data, SampleEvents.Noon, "/r", ChainHead.Start("reconciler-1"), null);
            var record = SampleAuditLog.Record(link, 0, 0);
            Assert.Equal(!filter.Includes(data.EventType), filter.CanSkip(record.Bytes.Span));
        });
    }

    [Theory]
    [InlineData("")]
    [InlineData("\"}")]
    [InlineData("""{"type":"selected","id":"other"}""")]
    [InlineData("""{"type":"selected","data":{"id":"1","type":"other"}}""")]
    [InlineData("""{"type":"selected","id":"1,\"type\":\"other"}""")]
    [InlineData("""{"id":"1","type":"\u0073elected"}""")]
    public void Record_in_another_form_is_not_skipped(string record) =>
        Assert.False(new EventTypeFilter(["selected"]).CanSkip(Encoding.UTF8.GetBytes(record)));
}
