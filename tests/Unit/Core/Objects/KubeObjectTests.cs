namespace GitOpsKafka.Tests.Unit.Core.Objects;

public sealed class KubeObjectTests
{
    [Theory]
    [InlineData(
        "data",
        """{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "orders", "namespace": "streaming", "uid": "uid-1"}, "data": {"rack": "a"} }"""
    )]
    [InlineData(
        "metadata",
        """{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "orders", "namespace": "streaming", "uid": "uid-1", "rack": "a"} }"""
    )]
    public void Partial_object_has_one_field_and_the_name_and_uid_of_the_live_object(string field, string expected)
    {
        var live = KubeObject.Of(
            ResourceType.ConfigMaps,
            JsonElement.Parse(
                """
                {"metadata": {"name": "orders", "namespace": "streaming", "uid": "uid-1", "resourceVersion": "7"}, "data": {"rack": "b", "id": "0"} }
                """
            )
        );

        var part = live.ToApplyPatch(field, new JsonObject { ["rack"] = "a" });

        Assert.True(JsonElement.DeepEquals(JsonElement.Parse(expected), part.Json), part.Json.ToString());
    }
}
