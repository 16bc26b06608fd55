using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>Tests the statuses from before 0.2.0, which record the mode Observe only in their conditions.</summary>
public sealed class ObservedStatusTests
{
    [Theory]
    [InlineData("KafkaTopic", "\"partitions\": 3", "Observed", null)]
    [InlineData("KafkaTopic", "\"partitions\": 3", "TopicReady", "orders")]
    [InlineData("KafkaConnector", "\"state\": \"RUNNING\"", "Observed", null)]
    [InlineData("KafkaConnector", "\"state\": \"RUNNING\"", "ConnectorReady", "orders")]
    public void Observed_object_is_not_adopted(string kind, string field, string reason, string? adoptedName)
    {
        var json = JsonElement.Parse(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{kind}}",
             "metadata": {"name": "orders", "namespace": "streaming"},
             "status": { {{field}}, "conditions": [{"type": "Ready", "status": "True", "reason": "{{reason}}",
               "message": "", "lastTransitionTime": "2026-02-01T00:00:00Z"}] } }
            """
        );

        var resource = (IServerObject)ResourceJson.Read(ResourceKinds.Get(kind), json);

        Assert.Equal(adoptedName, resource.AdoptedName);
        if (resource is KafkaConnector)
        {
            var live = KubeObject.Of(ResourceKinds.Get(kind).Type, JsonNode.Parse(json.GetRawText())!.AsObject());
            var waiting = ConnectorStatus.Of(live, new Health.Retrying("Unreachable", "down"), default);
            Assert.Equal(adoptedName is null, waiting.OnlyObserved == true);
        }
    }
}
