using GitOpsKafka.Cli.Demo.Commands;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class DemoOutputTests
{
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders");

    [Theory]
    [InlineData("", "")]
    [InlineData("a   b   cd", "a   b   cd")]
    [InlineData("one two three four five", "one two|  three|  four|  five")]
    [InlineData("abcdefghijklmnopqrstu", "abcdefghij|  klmnopqr|  stu")]
    public void Text_is_wrapped_with_a_hanging_indent(string text, string expected) =>
        Assert.Equal(expected, string.Join('|', LineWrapper.Wrap(text, 10, 2)));

    [Fact]
    public void Events_are_released_once_each_in_the_order_of_their_publication()
    {
        var sequencer = new EventSequencer();
        var data = new PlatformEvent.ChangeUnchanged("id", Topic);
        long[] arrivals = [2, 3, 1, 2, 5, 4];

        var released = arrivals
            .Select(sequence => new EventEnvelope("id", "demo", Topic, default, data, "demo", sequence, "", null))
            .Select(arrival => string.Join(',', sequencer.Add(arrival).Select(envelope => envelope.Sequence)))
            .ToList();

        Assert.Equal(["", "", "1,2,3", "", "", "4,5"], released);
    }

    [Fact]
    public void Drift_is_described_from_the_desired_value_to_the_live_value()
    {
        var correction = new FieldDelta("spec.partitions", JsonElement.Parse("24"), JsonElement.Parse("12"));
        var drift = new PlatformEvent.DriftDetected("id", Topic, SampleEvents.Commit, ["kubectl-edit"], [correction]);

        Assert.Equal("changed by kubectl-edit: spec.partitions: 12 → 24", EventText.Describe(drift));
    }

    [Fact]
    public void Drift_of_a_generated_object_is_described_as_recorded()
    {
        var repair = new FieldDelta("ConfigMap/streaming/ca", null, JsonElement.Parse("1"));
        var drift = new PlatformEvent.DriftDetected("id", Topic, null, [], [repair]);

        Assert.Equal("changed by unknown: ConfigMap/streaming/ca: absent → 1", EventText.Describe(drift));
    }
}
