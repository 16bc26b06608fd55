using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class TerminatingStateTests
{
    [Theory]
    [InlineData("11:59", "Deleting")]
    [InlineData("12:01", "ApprovalRequired")]
    public void Block_is_shown_unless_it_precedes_the_deletion(string blockedAt, string reason)
    {
        var json = $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
             "metadata": {"name": "carts", "namespace": "shop", "deletionTimestamp": "2026-03-01T12:00:00Z"},
             "status": {"conditions": [{"type": "Blocked", "status": "True", "reason": "ApprovalRequired",
               "message": "add the annotation", "lastTransitionTime": "2026-03-01T{{blockedAt}}:00Z"}] } }
            """;
        var live = KubeObject.Of(ResourceKinds.Get("KafkaTopic").Type, JsonNode.Parse(json)!.AsObject());

        Assert.Equal(reason, ResourceState.Of(live).Reason);
    }
}
