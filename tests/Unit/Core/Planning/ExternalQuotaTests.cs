using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ExternalQuotaTests
{
    private const string Quotas = """, "quotas":[{"user":"shop-a","clientId":"etl","producerByteRate":"1Ki"}] """;

    private static readonly QuotaEntity Entity = new() { User = new("shop-a"), ClientId = new("etl") };

    [Theory]
    [InlineData("", null)]
    [InlineData(""", "mode":"Observe" """, "DriftReportOnly")]
    [InlineData(""", "ownership":{"userPrefixes":["shop-"]} """, null)]
    [InlineData(""", "ownership":{"userPrefixes":["billing-"]} """, "NotOwned")]
    public void Mode_and_ownership_decide_whether_a_quota_is_written(string spec, string? block)
    {
        var change = Assert.Single(Plan(new ExternalWorld(Quotas + spec), actual: 4096));

        Assert.Equal((block, RiskClass.Availability), (change.Blocked?.Code, change.Risk));
    }

    [Fact]
    public void Entry_without_a_state_is_set_again_unless_the_source_is_paused()
    {
        var world = new ExternalWorld(Quotas);
        world.World.Edit(
            key => key.Name == ExternalWorld.Key.Name,
            json => json["status"]![ManagedQuotas.Field] = JsonNode.Parse("""[{"user":"shop-a","clientId":"etl"}]""")
        );

        var change = Assert.Single(Plan(world, actual: 1024));

        Assert.Equal(1024, Assert.Single(change.Effects.OfType<SetClientQuota>()).Limits.ProducerByteRate);
        Assert.Null(change.Blocked);
        Assert.Equal("Paused", Assert.Single(Plan(world, actual: 4096, isPaused: true)).Blocked?.Code);
    }

    [Theory]
    [InlineData("", "QuotasNotSet")]
    [InlineData(""", "mode":"Observe" """, null)]
    public void Cluster_is_not_ready_before_its_quotas_are_set(string spec, string? reason)
    {
        var world = new ExternalWorld(Quotas + spec);
        var cluster = world.Observed.FindExternalCluster(ExternalWorld.Key)!;

        Assert.Equal(reason, ExternalQuotas.FindHealth(cluster, world.World.GetLive(cluster.Key), null)?.Reason);
    }

    [Theory]
    [InlineData(MetadataKeys.FieldManager, true)]
    [InlineData("kubectl", false)]
    public void Unrecorded_quota_is_removed_only_if_Git_has_declared_it(string manager, bool isRemoved)
    {
        var world = new ExternalWorld(Quotas).HasInGit(ExternalWorld.Cluster(""));
        world.World.Edit(
            key => key.Name == ExternalWorld.Key.Name,
            json =>
                json["metadata"]!["managedFields"] = JsonNode.Parse(
                    $$"""[{"manager":"{{manager}}","operation":"Apply","fieldsV1":{"f:spec":{"f:quotas":{} } } }]"""
                )
        );

        var effects = Plan(world, actual: 1024).SelectMany(change => change.Effects);

        Assert.Equal(isRemoved, effects.OfType<SetClientQuota>().Any(quota => quota.IsRemoval));
    }

    private static List<Change> Plan(ExternalWorld world, long actual, bool isPaused = false)
    {
        var quotas = ImmutableDictionary<QuotaEntity, QuotaLimits>.Empty.Add(
            Entity,
            new() { ProducerByteRate = actual }
        );
        var observed = world.Observed.WithView(ExternalWorld.Key, new QuotasView("c1", quotas));
        return
        [
            .. Planner.Plan(world.World.Revision, observed, PlanPolicy.Default with { IsPaused = isPaused }).Changes,
        ];
    }
}
