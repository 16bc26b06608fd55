using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Tests.Unit.Platform.Resources;

/// <summary>Records keep these values forever. Each is a prefix of the SHA-256 of canonical JSON.</summary>
public sealed class OperationFormatTests
{
    /// <summary>With another name, an upgrade would forget every reset.</summary>
    [Fact]
    public void Name_of_a_record_never_changes()
    {
        var key = new OperationKey(GroupResets.Type, "cluster", "billing", "first");

        var name = key.Under(ResourceKey.Parse("KafkaCluster/streaming/orders")).Name;

        Assert.Equal("group-reset-6fef786f47d57ffdfc16", name);
    }

    /// <summary>A new field must be null by default, or every applied request is blocked as reused.</summary>
    [Fact]
    public void Hash_of_a_request_never_changes()
    {
        var group = new OffsetReset { Id = "first", Topics = [new TopicReset { Name = "orders", To = "latest" }] };
        var connector = new OffsetRequest { Id = "first", Action = OffsetAction.Reset };

        Assert.Equal("17d541baf73bb462", OperationRequest.HashOf(group));
        Assert.Equal("a24d592edf15cdbf", OperationRequest.HashOf(connector));
    }
}
