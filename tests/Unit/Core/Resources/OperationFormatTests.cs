using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Unit.Core.Resources;

/// <summary>Records keep these values forever. Each is a prefix of the SHA-256 of canonical JSON.</summary>
public sealed class OperationFormatTests
{
    /// <summary>With another name, an upgrade would forget every reset.</summary>
    [Fact]
    public void Name_of_a_record_never_changes()
    {
        var key = new OperationKey(GroupResets.Type, "cluster", "billing", "first");

        var cluster = ResourceKey.Parse("KafkaCluster/streaming/orders");

        Assert.Equal("group-reset-6fef786f47d57ffdfc16", key.Under(cluster).Name);
        Assert.Equal("group-reset-6fef786f47d57ffdfc16.2", key.Under(cluster, sequence: 2).Name);
    }

    /// <summary>A new field must be null by default, or every applied request is blocked as reused.</summary>
    [Fact]
    public void Hash_of_a_request_never_changes()
    {
        Assert.Equal("17d541baf73bb462", GroupRequest("2026-01-31").Hash);
        Assert.Equal("a24d592edf15cdbf", ConnectorRequest().Hash);
    }

    [Fact]
    public void Record_has_the_parameters_in_the_field_of_its_type()
    {
        var group = Store(GroupRequest("2026-01-31"));
        var connector = Store(ConnectorRequest() with { Server = "connect" });

        Assert.Equal(
            """{"groupReset":{"id":"first","until":"2026-01-31","shareGroup":false,"topics":[{"name":"orders","to":"latest"}]}}""",
            group.Spec.Parameters?.GetRawText()
        );
        Assert.Equal(
            """{"connectorOffsets":{"id":"first","action":"reset"}}""",
            connector.Spec.Parameters?.GetRawText()
        );
    }

    [Fact]
    public void Another_last_day_is_an_edit_with_the_same_hash()
    {
        var record = Store(GroupRequest("2026-01-31"));
        var extended = GroupRequest("2026-02-28");

        Assert.False(GroupRequest("2026-01-31").DiffersFrom(record));
        Assert.True(extended.DiffersFrom(record));
        Assert.Equal(record.Spec.Hash, extended.Hash);
    }

    private static OperationRequest GroupRequest(string until)
    {
        var reset = new OffsetReset
        {
            Id = "first",
            Until = until,
            Topics = [new TopicReset { Name = "orders", To = "latest" }],
        };
        var group = Read<KafkaGroup>("""{"clusterRef": {"name": "orders"}}""");
        return GroupResets.RequestOf(group with { Spec = group.Spec with { OffsetReset = reset } }, "cluster");
    }

    private static OperationRequest ConnectorRequest() =>
        OffsetRequests.RequestOf(
            Read<KafkaConnector>("""{"connectRef": {"name": "main"}, "class": "com.example.Source"}"""),
            new OffsetRequest { Id = "first", Action = OffsetAction.Reset },
            ObservedState.Unknown
        );

    private static T Read<T>(string spec)
        where T : Resource =>
        ResourceJson.Read<T>(
            JsonElement.Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{typeof(T).Name}}",
                 "metadata": {"name": "billing", "namespace": "streaming"}, "spec": {{spec}} }
                """
            )
        );

    private static KafkaOperation Store(OperationRequest request)
    {
        var created = RecordPlanning.Open(request, latest: null, RequestOrigin.Automatic("a test"))!;
        return KafkaOperation.Read(created.Record.ToObject())!;
    }
}
