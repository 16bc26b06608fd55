using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests what <c>plan</c> reports about the retention of a mirror's topics.</summary>
public sealed class PlanMirrorTests : IDisposable
{
    private static readonly DesiredResource Source = World.Manifest(
        "KafkaCluster",
        "old",
        """ "version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3},"config":{"log.retention.hours":720} """
    );

    private static readonly DesiredResource Connect = World.Connect(""" "secrets":[{"name":"legacy-mirror"}] """);

    private static readonly DesiredResource Mirror = World.Mirror();

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("{}", null, "7d in the target but 30d in the source")]
    [InlineData("""{"retention.ms":-1}""", null, null)] // MirrorMaker copies the setting.
    [InlineData("""{"retention.ms":-1}""", "{}", "7d in the target but unlimited in the source")]
    [InlineData("""{"cleanup.policy":"compact"}""", "{}", "7d in the target but unlimited in the source")]
    [InlineData("{}", """{"retention.ms":86400000}""", "1d in the target but 30d in the source")]
    [InlineData("{}", """{"retention.ms":2592000000}""", null)]
    [InlineData("{}", """{"cleanup.policy":"compact"}""", null)]
    public async Task Plan_warns_if_the_target_has_a_shorter_retention(string source, string? target, string? warning)
    {
        DesiredResource[] topics = target is null ? [] : [World.Topic(config: target)];
        DesiredResource[] manifests = [Source, World.Cluster(), Connect, Mirror, SourceTopic(source), .. topics];
        _harness.Kubernetes.Add(new World());
        _harness.Write(
            "platform/all.yaml",
            string.Concat(manifests.Select(desired => $"---\n{YamlText.Write(desired.Manifest.Json)}"))
        );

        var result = await _harness.RunAsync(["plan", "platform", "--source", "platform"]);

        Assert.Contains("KafkaMirror/streaming/legacy", result.Output, StringComparison.Ordinal);
        if (warning is null)
            Assert.DoesNotContain("the retention of topic", result.Error, StringComparison.Ordinal);
        else
            Assert.Contains($"the retention of topic orders.v1 is {warning}", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("orders.v1", 1)]
    [InlineData("refunds.v1", 0)]
    public void Existing_mirror_is_checked_for_the_topics_that_the_plan_changes(string topic, int warnings)
    {
        var world = new World().Has(Source).Has(World.Cluster()).Has(Connect).Has(Mirror).HasInGit(World.Topic(topic));
        var plan = new Plan("plan-1", [world.PlanOf(World.Topic(topic))]);
        var reported = new Dictionary<string, TopicRetention> { ["orders.v1"] = new(TopicRetention.Unlimited, false) };

        var retention = new MirrorRetention(
            plan,
            world.Revision,
            world.Observed.WithView(Source.Key, new RetentionView(reported))
        );

        Assert.Equal(warnings, retention.FindWarnings().Count());
    }

    [Fact]
    public void Source_that_was_not_queried_is_unchecked()
    {
        var world = new World().Has(Source).Has(World.Cluster()).Has(Connect).HasInGit(Mirror);

        var retention = new MirrorRetention(new Plan("plan-1", [world.PlanOf(Mirror)]), world.Revision, world.Observed);

        Assert.StartsWith(
            "KafkaCluster/streaming/old may have",
            Assert.Single(retention.FindUnchecked()),
            StringComparison.Ordinal
        );
        Assert.Equal([Source.Key, World.OrdersCluster], retention.FindClusters());
    }

    private static DesiredResource SourceTopic(string config) =>
        World.Manifest(
            "KafkaTopic",
            "old-orders",
            $$""" "clusterRef":{"name":"old"},"topicName":"orders.v1","config":{{config}} """
        );
}
