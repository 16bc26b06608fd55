namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>An unknown topic setting stands for any violation of a rule that a later release added.</summary>
public sealed class LiveRatchetTests
{
    private const string Violation = """{"retention.m":1}""";

    private static readonly DesiredResource InvalidTopic = World.Topic(config: Violation);

    [Fact]
    public void Violation_of_a_live_resource_is_a_warning()
    {
        var revision = Read(new World().Has(World.Cluster()).Has(InvalidTopic), World.Cluster(), InvalidTopic);

        Assert.True(revision.IsValid);
        Assert.Contains(revision.Warnings, warning => warning.RuleId == "KT-21");
    }

    [Fact]
    public void Other_fields_of_the_resource_can_be_edited()
    {
        var edited = World.Topic(partitions: 12, config: Violation);

        Assert.True(Read(new World().Has(World.Cluster()).Has(InvalidTopic), World.Cluster(), edited).IsValid);
    }

    [Fact]
    public void New_violation_is_an_error()
    {
        var live = new World().Has(World.Cluster()).Has(InvalidTopic);

        var revision = Read(live, World.Cluster(), InvalidTopic, World.Topic("orders.v2", config: Violation));

        Assert.Equal("KT-21", Assert.Single(revision.Errors).RuleId);
    }

    [Fact]
    public void Commit_that_breaks_an_unchanged_topic_through_its_cluster_is_rejected()
    {
        var topic = World.Topic(replicas: 4);
        var live = new World().Has(World.Cluster(brokers: 4)).Has(topic);

        Assert.False(Read(live, World.Cluster(brokers: 3), topic).IsValid);
    }

    [Fact]
    public void Resource_that_was_created_with_kubectl_but_never_applied_gets_no_exemption() =>
        Assert.False(
            Read(new World().Has(World.Cluster()).HasUnmanaged(InvalidTopic), World.Cluster(), InvalidTopic).IsValid
        );

    [Fact]
    public void Edit_with_kubectl_is_not_blocked_by_a_violation_that_was_already_applied()
    {
        const string Config = """{"num.io.threads":"0"}""";
        var cluster = World.Cluster(config: Config);
        var live = new World().HasUnmanaged(cluster).MarkAdopted(World.OrdersCluster).HasNodesOf(cluster);

        var change = Assert.Single(live.ReplaceSpec(World.Cluster(brokers: 4, config: Config)).Plan().Changes);

        Assert.Null(change.Blocked);
    }

    private static Revision Read(World live, params DesiredResource[] desired)
    {
        var files = desired.Select(resource =>
            ManifestParser.Parse(
                $"{resource.Key.Name}.yaml",
                Encoding.UTF8.GetBytes(resource.Manifest.Json.GetRawText()),
                ManifestLimits.Default
            )
        );
        return RevisionReader.Read(World.Commit, files, LiveRatchet.For(World.Commit, live.Observed));
    }
}
