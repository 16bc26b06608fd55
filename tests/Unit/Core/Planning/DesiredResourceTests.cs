using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Compares the planned resource with the one that a worker reads from the event.</summary>
public sealed class DesiredResourceTests
{
    /// <summary>
    /// The worker records the hash of the manifest that it read. If that hash differed from the planned one, the
    /// resource would be applied again forever.
    /// </summary>
    [Theory]
    [InlineData("min.cleanable.dirty.ratio", "0.50")]
    [InlineData("flush.messages", "9223372036854775807")]
    public void Setting_has_the_same_hash_after_a_round_trip_through_an_event(string name, string written)
    {
        var topic = World.Topic(config: $$"""{"{{name}}": {{written}} }""");

        var received = RoundTrip(topic);

        Assert.Equal(topic.Hash, received.Hash);
        Assert.Equal(written, ((KafkaTopic)received.Value).Spec.Config[name].Text);
    }

    [Fact]
    public void Numeric_field_remains_a_number_after_a_round_trip_through_an_event()
    {
        var user = World.User(""" "quotas":{"requestPercentage":12.50} """);

        var received = RoundTrip(user);

        Assert.Equal(user.Hash, received.Hash);
        Assert.Equal(12.5, ((KafkaUser)received.Value).Spec.Quotas!.RequestPercentage);
    }

    /// <summary>The schemas of GitOpsKafka do not say which numbers in a sidecar are quantities.</summary>
    [Fact]
    public void Sidecar_has_the_same_hash_after_a_round_trip_through_an_event()
    {
        var connect = World.Connect(
            """ "template":{"sidecars":[{"name":"backup","ports":[{"containerPort":8080}],"resources":{"limits":{"cpu":0.50} } }]} """
        );

        Assert.Equal(connect.Hash, RoundTrip(connect).Hash);
        Assert.Contains(
            "\"containerPort\":8080",
            ((KafkaConnect)connect.Value).Spec.Template!.Sidecars[0].ToString(),
            StringComparison.Ordinal
        );
    }

    private static DesiredResource RoundTrip(DesiredResource desired)
    {
        var request = SampleEvents.Requested("c1", desired.Key) with { Manifest = desired.Manifest.Json };
        var known = Assert.IsType<DecodedEvent.Known>(
            EventCodec.Decode(
                EventChain
                    .Seal(request, SampleEvents.Noon, "/reconciler/platform", ChainHead.Start("reconciler-1"), null)
                    .Bytes
            )
        );
        return DesiredResource.FromManifest(
            KubeObject.Of(
                desired.Manifest.Key.Type,
                Assert.IsType<PlatformEvent.ChangeRequested>(known.Envelope.Data).Manifest
            )
        );
    }
}
