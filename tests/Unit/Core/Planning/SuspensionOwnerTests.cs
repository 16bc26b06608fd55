namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class SuspensionOwnerTests
{
    /// <summary>A field manager can own the map of annotations without any of its keys.</summary>
    [Theory]
    [InlineData("{}", false)]
    [InlineData("""{"f:gitopskafka.io/suspend": {}}""", true)]
    public void Suspension_is_from_Git_only_if_the_worker_owns_its_key(string owned, bool isFromGit)
    {
        var topic = World.Topic();
        var world = new World().Has(topic, json =>
        {
            json["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/suspend"] = "true" };
            json["metadata"]!["managedFields"] = JsonNode.Parse(
                $$"""[{"manager": "gitopskafka", "operation": "Apply", "fieldsV1": {"f:metadata": {"f:annotations": {{owned}} } } }]"""
            );
        });

        Assert.Equal(isFromGit, Suspension.IsAnnotatedInGit(world.GetLive(topic.Key)));
    }
}
