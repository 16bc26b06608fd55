using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker;
using GitOpsKafka.Tests.Unit.Worker.Runner;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests that a resource with an existing violation is recreated after a deletion with kubectl.</summary>
public sealed class LostResourceTests
{
    private static readonly string Strict = Cluster("topics: {partitions: {max: 4}}");
    private static readonly string Carts = Topic("shop.carts", 6);

    [Fact]
    public void Planner_restores_the_resource()
    {
        var platform = new PolicyPlatform().Has(Strict, "other");
        var carts = PolicyManifests.Parse(Carts).Resources[0];
        platform.World.Has(carts, json =>
            json["status"]!["accepted"] = $"{Acceptance.None.After(carts, carts.Manifest)}"
        );
        platform.World.Lacks(ResourceKinds.Topics, "shop.carts", deletedUid: "lost");

        var change = platform.ChangeOf("shop.carts", Carts);

        Assert.Equal((ChangeOperation.Restore, null), (change.Operation, change.Blocked));
    }

    [Theory]
    [InlineData("system:serviceaccount:gitopskafka:gitopskafka-worker", true)]
    [InlineData("system:serviceaccount:gitopskafka-test:gitopskafka-worker", false)]
    [InlineData("system:serviceaccount:gitopskafka:ci", false)]
    [InlineData("ada", false)]
    public void Webhook_leaves_the_policies_only_to_the_worker(string user, bool isAllowed) =>
        Assert.Equal(isAllowed, new PolicyPlatform().Has(Strict).Review(null, Carts, user).IsAllowed());

    [Theory]
    [InlineData(ChangeOperation.Restore, null)]
    [InlineData(ChangeOperation.Create, "PolicyViolated")]
    public void Worker_recreates_the_resource_but_creates_no_new_violation(ChangeOperation operation, string? reason)
    {
        var fixture = new WorkerFixture
        {
            ClusterSpec =
                """{"version": "4.2.1", "policies": [{"name": "few", "topics": {"partitions": {"max": 4}}}]}""",
        };
        var topic = World.Topic(partitions: 6);

        fixture.Run(
            async (worker, _) =>
            {
                var outcome = await worker.ApplyAsync(ChangeRequests.Of(topic, operation: operation), topic);

                Assert.Equal(reason, (outcome as Outcome.Failed)?.Reason);
                Assert.Equal(reason is null, await fixture.FindAsync(topic) is not null);
            }
        );
    }
}
