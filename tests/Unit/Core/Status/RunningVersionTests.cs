using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class RunningVersionTests
{
    [Theory]
    [InlineData("4.3.1", "apache/kafka:4.3.1", "4.3-IV0", "4.3.1")]
    [InlineData("4.3.1", "apache/kafka:4.3.0@sha256:ab", "4.3-IV0", "4.3.0")]
    [InlineData("4.3.1", "apache/kafka:3.7.0@sha256:ab", null, "3.7.0")]
    [InlineData("4.3.1", "apache/kafka:4.3.1@sha256:ab", "4.1-IV1", "4.1")]
    [InlineData("4.3.1", "team/kafka@sha256:ab", "3.7-IV4", "3.7")]
    [InlineData("4.3.1", "team/kafka:4.2.0@sha256:ab", "4.2-IV1", "4.2.0")]
    [InlineData("4.3.1", "team/kafka:3.1.0@sha256:ab", "4.3-IV0", "4.3.1")]
    [InlineData("4.3.1", "team/kafka:3.1.0@sha256:ab", null, "4.3.1")]
    [InlineData("4.3.1", "team/kafka:build-7", "31", ">4.3")]
    [InlineData("4.4.0", "team/kafka:build-7", "31", "4.4.0")]
    [InlineData("4.4.0", "team/kafka:build-7", "4.2-IV1", "4.2")]
    public void Status_reports_the_version_that_the_brokers_confirm(
        string declared,
        string image,
        string? level,
        string running
    )
    {
        var status = StatusOf(declared, image, level is null ? [] : [Release(declared, image, level)]);

        Assert.Equal(running, status.Version);
        Assert.Equal(Enumerable.Repeat(running, 6), status.Nodes.Select(node => node.Version));
    }

    [Fact]
    public void Ready_message_reports_an_image_with_another_version() =>
        Assert.Equal(
            "6 nodes are ready, but the image has Kafka 3.7.0 and spec.version is 4.3.1",
            StatusOf("4.3.1", "apache/kafka:3.7.0@sha256:ab", []).Conditions[0].Message
        );

    [Fact]
    public void Unused_entries_are_dropped_except_one_for_each_line_without_a_catalog()
    {
        var (earlier, current) = (Release("4.4.0", "kafka:a", "31"), Release("4.5.1", "kafka:d", "32"));
        ObservedRelease[] reported =
        [
            Release("4.3.1", "kafka:b", "4.3-IV0"),
            earlier,
            Release("4.5.0", "kafka:c", "32"),
            current,
        ];

        Assert.Equal([earlier, current], StatusOf("4.5.1", "kafka:d", reported).Releases);
    }

    [Fact]
    public void Versions_are_ordered_numerically() =>
        Assert.Equal(
            ["4.3", "4.3.1", ">4.3", "4.10.0"],
            new[] { "4.10.0", ">4.3", "4.3.1", "4.3" }.OrderBy(RunningVersion.SortKey)
        );

    private static ObservedRelease Release(string version, string image, string level) =>
        new()
        {
            Version = version,
            Image = image,
            MaxMetadataVersion = level,
        };

    private static KafkaClusterStatus StatusOf(string version, string image, ObservedRelease[] reported)
    {
        var cluster = World.Cluster(version: version, spec: $$""" "image":"{{image}}" """);
        var observed = new World().Has(cluster).HasNodesOf(cluster).Observed;
        var facts = new ObservedMetadata(null, null, null) { Releases = [.. reported] };
        return ClusterStatus.Of(
            observed.Find(cluster.Manifest.Key)!,
            observed,
            null,
            DateTimeOffset.UnixEpoch,
            metadata: facts
        );
    }
}
