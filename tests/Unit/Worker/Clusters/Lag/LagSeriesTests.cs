using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Worker.Clusters.Lag;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Lag;

public sealed class LagSeriesTests
{
    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);
    private static readonly GroupMember Member = new("member-1", null, "client-1", "/10.0.0.1", []);

    /// <summary>Each group has 5 totals and 6 series of partitions, and they share 4 series of offsets.</summary>
    private static readonly LagSnapshot FiveGroups = Snapshot(
        Group("abandoned", seconds: 200_000, members: 0),
        Group("crashed", seconds: 5000, members: 0),
        Group("batch", seconds: 0, members: 0),
        Group("healthy", seconds: 3),
        Group("slow", seconds: 90)
    );

    [Fact]
    public void Series_have_the_names_and_labels_of_kafka_exporter()
    {
        const string Cluster = "namespace=streaming cluster=orders";
        const string Topic = $"{Cluster} consumergroup=billing topic=orders.v1";

        var samples = LagSeries.Of(Orders, Snapshot(Group("billing", seconds: 12.5, partitions: 1)), 100);

        Assert.Equal(
            [
                $"gitopskafka_lag_up {Cluster} 1",
                $"gitopskafka_lag_timestamp_seconds {Cluster} 1800000000",
                $"gitopskafka_lag_groups {Cluster} state=all 1",
                $"gitopskafka_lag_groups {Cluster} state=unknown 0",
                $"gitopskafka_lag_groups {Cluster} state=dropped 0",
                $"gitopskafka_lag_series {Cluster} state=exported 10",
                $"gitopskafka_lag_series {Cluster} state=dropped 0",
                $"kafka_consumergroup_members {Cluster} consumergroup=billing 1",
                $"kafka_consumergroup_lag_sum {Topic} 30",
                $"kafka_consumergroup_lag_max_seconds {Topic} 12.5",
                $"kafka_consumergroup_current_offset_sum {Topic} 70",
                $"kafka_consumergroup_retention_margin_seconds {Topic} 604787.5",
                $"kafka_consumergroup_lag {Topic} partition=0 30",
                $"kafka_consumergroup_lag_seconds {Topic} partition=0 12.5",
                $"kafka_consumergroup_current_offset {Topic} partition=0 70",
                $"kafka_topic_partition_current_offset {Cluster} topic=orders.v1 partition=0 100",
                $"kafka_topic_partition_oldest_offset {Cluster} topic=orders.v1 partition=0 10",
            ],
            samples.Select(Describe)
        );
        Assert.Equal(LagGauges.All, samples.Select(sample => sample.Family).Distinct());
    }

    [Theory]
    [InlineData(5, "crashed", "")]
    [InlineData(14, "crashed slow", "")]
    [InlineData(24, "crashed slow healthy batch", "")]
    [InlineData(34, "crashed slow healthy batch abandoned", "")]
    [InlineData(41, "crashed slow healthy batch abandoned", "crashed slow")]
    [InlineData(59, "crashed slow healthy batch abandoned", "crashed slow healthy batch abandoned")]
    public void Limit_keeps_totals_before_partitions_and_lagging_groups_first(int limit, string totals, string details)
    {
        var samples = LagSeries.Of(Orders, FiveGroups, limit);

        Assert.Equal(totals, GroupsIn(samples, LagGauges.LagSum));
        Assert.Equal(details, GroupsIn(samples, LagGauges.Records));
        Assert.Equal(5 - totals.Split(' ').Length, ValueOf(samples, LagGauges.Groups, "dropped"));
    }

    [Fact]
    public void Every_limit_holds_and_every_series_is_exported_once_or_counted_as_dropped()
    {
        for (var limit = 0; limit <= 60; limit++)
        {
            var samples = LagSeries.Of(Orders, FiveGroups, limit);

            var exported = samples.Count(sample => sample.Family.Name.StartsWith("kafka_", StringComparison.Ordinal));
            Assert.InRange(exported, 0, limit);
            Assert.Equal(exported, ValueOf(samples, LagGauges.Series, "exported"));
            Assert.Equal(59 - exported, ValueOf(samples, LagGauges.Series, "dropped"));
            Assert.Distinct(samples.Select(Describe));
        }
    }

    [Fact]
    public void Partition_without_a_leader_has_no_lag_and_its_topic_has_no_total()
    {
        var known = Group("billing", seconds: 5).Topics[0];
        var topic = new TopicLag(known.Topic, [known.Partitions[0], new PartitionLag(1, 70, null, null, Member)], null);
        var group = new GroupLag("billing", RebalanceProtocol.Classic, "Stable", [Member], [topic]);

        var samples = LagSeries.Of(Orders, Snapshot(group), 100);

        Assert.Equal("0", Assert.Single(samples, sample => sample.Family == LagGauges.Records).LabelValues[^1]);
        Assert.Empty(GroupsIn(samples, LagGauges.LagSum) + GroupsIn(samples, LagGauges.MaxSeconds));
        Assert.Equal(1, ValueOf(samples, LagGauges.Groups, "unknown"));
    }

    [Fact]
    public void Transaction_marker_in_an_idle_partition_does_not_raise_the_lag_of_the_topic()
    {
        var idle = new PartitionLag(0, 99, new OffsetRange(0, 100), 1200, Member);
        var busy = new PartitionLag(1, 50, new OffsetRange(0, 100), 2, Member);
        var topic = new TopicLag("orders.v1", [idle, busy], TimeSpan.FromHours(1));
        var group = new GroupLag("billing", RebalanceProtocol.Classic, "Stable", [Member], [topic]);

        var samples = LagSeries.Of(Orders, Snapshot(group), 100);

        Assert.Equal(51, ValueOf(samples, LagGauges.LagSum, "orders.v1"));
        Assert.Equal(2, ValueOf(samples, LagGauges.MaxSeconds, "orders.v1"));
        Assert.Equal(3598, ValueOf(samples, LagGauges.RetentionMargin, "orders.v1"));
    }

    [Fact]
    public void Stale_snapshot_has_no_lag()
    {
        var stale = new LagSnapshot(Now, FiveGroups.Groups.Values, "no broker is available", isStale: true);

        var samples = LagSeries.Of(Orders, stale, 100);

        Assert.Equal(0, ValueOf(samples, LagGauges.Up, "orders"));
        Assert.Equal(5, ValueOf(samples, LagGauges.Groups, "unknown"));
        Assert.All(samples, sample => Assert.StartsWith("gitopskafka_", sample.Family.Name, StringComparison.Ordinal));
    }

    private static LagSnapshot Snapshot(params GroupLag[] groups) => new(Now, groups, null);

    private static GroupLag Group(string id, double seconds, int members = 1, int partitions = 2)
    {
        var lags = Enumerable
            .Range(0, partitions)
            .Select(number => new PartitionLag(number, 70, new OffsetRange(10, 100), seconds, null));
        var topic = new TopicLag("orders.v1", [.. lags], TimeSpan.FromDays(7));
        return new GroupLag(id, RebalanceProtocol.Classic, "Stable", [.. Enumerable.Repeat(Member, members)], [topic]);
    }

    private static string GroupsIn(List<GaugeSample> samples, GaugeFamily family) =>
        string.Join(' ', samples.Where(each => each.Family == family).Select(each => each.LabelValues[2]).Distinct());

    private static double ValueOf(List<GaugeSample> samples, GaugeFamily family, string lastLabel) =>
        samples.Single(sample => sample.Family == family && sample.LabelValues[^1] == lastLabel).Value;

    private static string Describe(GaugeSample sample)
    {
        Assert.Equal(sample.Family.Labels.Count, sample.LabelValues.Count);
        var labels = sample.Family.Labels.Zip(sample.LabelValues, (name, value) => $"{name}={value}");
        return FormattableString.Invariant($"{sample.Family.Name} {string.Join(' ', labels)} {sample.Value}");
    }
}
