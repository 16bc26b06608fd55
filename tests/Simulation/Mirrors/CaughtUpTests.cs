using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Worker.Mirrors;

namespace GitOpsKafka.Tests.Simulation.Mirrors;

/// <summary>Tests that a mirror is not caught up while the target lacks records, although no offsets remain.</summary>
public sealed class CaughtUpTests : IKafkaAdminProvider, IConnectApiProvider
{
    private const string Copied = "AllRecordsCopied";
    private const string Unverified = "RecordsUnverified";

    private static readonly PartitionId Orders = new("orders.v1", 0);
    private static readonly PartitionId Drafts = new("orders.drafts", 0);

    private readonly StubCluster _source = new();
    private readonly StubCluster _target = new();
    private readonly Dictionary<PartitionId, long> _positions = [];
    private readonly HashSet<string> _shortLived = [];
    private readonly SimulatedConnect _connect = new(ResourceKey.Parse("KafkaConnect/streaming/mover"), () => true);
    private MirrorProgressReader _reader;
    private readonly JsonNode _manifest = JsonNode.Parse(
        """
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaMirror",
         "metadata": {"name": "legacy", "namespace": "streaming"},
         "spec": {"connectRef": {"name": "mover"}, "sourceRef": {"kind": "ExternalKafkaCluster", "name": "legacy"},
           "topics": {"include": ["orders.*"]}}}
        """
    )!;
    private MirrorLedger _ledger = new();
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch;
    private ConnectorState? _state;

    public CaughtUpTests()
    {
        _reader = CreateReader();
        Copy(Orders, 100);
    }

    private KubeObject Live => KubeObject.Of(MirrorKind.Instance.Type, _manifest);

    IKafkaAdmin IKafkaAdminProvider.For(ResourceKey cluster) => cluster.Name == "legacy" ? _source : _target;

    IConnectApi IConnectApiProvider.For(ResourceKey connect) => _connect;

    [Theory]
    [InlineData("orders.v2", 0)]
    [InlineData("orders.v1", 1)]
    public async Task Partition_that_was_created_after_the_last_listing_counts(string topic, int number)
    {
        Assert.Equal(Copied, await CheckAsync());

        _source.Partitions[new PartitionId(topic, number)] = new OffsetRange(0, 5);

        Assert.Equal(Unverified, await CheckAsync());
        Assert.Equal("TargetTopicMissing", await CheckAsync());
        Copy(new PartitionId(topic, number), 5);
        Assert.Equal(Copied, await CheckAsync());
    }

    [Theory]
    [InlineData(0, "first", Unverified)]
    [InlineData(60, "first", Unverified)]
    [InlineData(100, "second", Unverified)]
    [InlineData(100, "first", Copied)]
    public async Task Target_that_is_truncated_or_recreated_has_a_gap(int end, string id, string reason)
    {
        _target.TopicIds[Orders.Topic] = "first";
        Assert.Equal(Copied, await CheckAsync());
        _target.Partitions.Remove(Orders);
        Assert.Equal("TargetTopicMissing", await CheckAsync());

        (_target.Partitions[Orders], _target.TopicIds[Orders.Topic]) = (new OffsetRange(0, end), id);

        Assert.Equal(reason, await CheckAsync());
        _ledger = _ledger.Accept(new($"{MirrorGaps.IdOf(_ledger.Gaps)} until 2099-01-01", "user ada"));
        Assert.Equal(Copied, await CheckAsync());
    }

    [Fact]
    public async Task Position_of_an_earlier_mirror_does_not_account_for_an_empty_target()
    {
        _target.Partitions[Orders] = new OffsetRange(0, 0);

        Assert.Equal(Unverified, await CheckAsync());
    }

    [Theory]
    [InlineData("", "NoTopicsSelected")]
    [InlineData("refunds", Copied)]
    public async Task Included_topic_that_the_source_does_not_list_counts(string excluded, string reason)
    {
        _manifest["spec"]!["topics"]!["include"] = new JsonArray("orders.*", "refunds");
        _manifest["spec"]!["topics"]!["exclude"] = new JsonArray(excluded);

        Assert.Equal(reason, await CheckAsync());
    }

    [Fact]
    public async Task Copied_topic_that_is_denied_differs_from_a_deleted_one()
    {
        Copy(Drafts, 10);
        Assert.Equal(Copied, await CheckAsync());

        _source.Partitions[Drafts] = new OffsetRange(0, 20);
        _source.Denied.Add(Drafts.Topic);
        _reader = CreateReader();
        Assert.Equal(Unverified, await CheckAsync());

        _source.Partitions.Remove(Drafts);
        Assert.Equal(Copied, await CheckAsync());
    }

    [Theory]
    [InlineData(60, Copied)]
    [InlineData(90, "SourceTopicRecreated")]
    public async Task Topic_without_an_id_that_returns_after_a_lasting_absence_was_recreated(int seconds, string reason)
    {
        Copy(Drafts, 10);
        await CheckAsync();
        _source.Partitions.Remove(Drafts);
        Assert.Equal(Copied, await CheckAsync());
        _now += TimeSpan.FromSeconds(seconds);
        await CheckAsync();

        _now += TimeSpan.FromHours(1);
        _source.Partitions[Drafts] = new OffsetRange(0, 10);
        _reader = CreateReader();

        Assert.Equal(reason, await CheckAsync());
    }

    [Fact]
    public async Task Topic_without_an_id_that_was_denied_was_not_recreated()
    {
        Copy(Drafts, 10);
        await CheckAsync();
        _source.Denied.Add(Drafts.Topic);
        _reader = CreateReader();
        await CheckAsync();
        _now += TimeSpan.FromHours(1);
        await CheckAsync();

        _source.Denied.Clear();
        _reader = CreateReader();

        Assert.Equal(Copied, await CheckAsync());
    }

    /// <summary>The numbers are the ends of the target when the source ends at 10, 20 and 60.</summary>
    [Theory]
    [InlineData(false, 8, 18, 58)]
    [InlineData(false, 0, 10, 30)]
    [InlineData(true, 0, 0, 40)]
    public async Task Start_at_the_end_of_an_empty_partition_is_a_gap_only_if_the_copying_starts_late(
        bool hasGap,
        params int[] targetEnds
    )
    {
        _manifest["spec"]!["config"] = new JsonObject { ["consumer.auto.offset.reset"] = "latest" };
        _state = ConnectorState.Running;
        await GrowAsync(0, 0);
        await GrowAsync(10, targetEnds[0]);
        await GrowAsync(20, targetEnds[1]);

        Copy(Drafts, 50);
        await GrowAsync(60, targetEnds[2]);

        Assert.Equal(hasGap, _ledger.Gaps.Count > 0);

        Task<string> GrowAsync(long source, long target)
        {
            _source.Partitions[Drafts] = new OffsetRange(0, source);
            _target.Partitions[Drafts] = new OffsetRange(0, target);
            return CheckAsync();
        }
    }

    [Theory]
    [InlineData(40, Unverified)]
    [InlineData(0, Copied)]
    public async Task Records_that_a_mirror_skips_by_starting_at_the_end_are_a_gap(int skipped, string reason)
    {
        _manifest["spec"]!["config"] = new JsonObject { ["consumer.auto.offset.reset"] = "latest" };
        _source.Partitions[Drafts] = new OffsetRange(0, skipped);
        await CheckAsync();

        Copy(Drafts, 50);
        _target.Partitions[Drafts] = new OffsetRange(0, 50 - skipped);

        Assert.Equal(reason, await CheckAsync());
    }

    [Theory]
    [InlineData(0, Copied)]
    [InlineData(30, "RetentionTooShort")]
    public async Task Corrected_retention_leaves_a_gap_only_if_the_target_has_deleted_records(int start, string reason)
    {
        _shortLived.Add(Orders.Topic);
        Assert.Equal("RetentionTooShort", await CheckAsync());
        _target.Partitions[Orders] = new OffsetRange(start, 100);
        await CheckAsync();
        Assert.Single(_ledger.Gaps);

        _shortLived.Clear();

        Assert.Equal(reason, await CheckAsync());
    }

    private void Copy(PartitionId partition, long records)
    {
        _source.Partitions[partition] = _target.Partitions[partition] = new OffsetRange(0, records);
        _positions[partition] = records;
        _connect.Offsets[MirrorConnectors.SourceNameOf("legacy")] =
        [
            .. _positions.Select(entry => new ConnectorOffset(
                JsonSerializer.SerializeToElement(
                    new
                    {
                        cluster = "legacy",
                        topic = entry.Key.Topic,
                        partition = entry.Key.Number,
                    }
                ),
                JsonSerializer.SerializeToElement(new { offset = entry.Value - 1 })
            )),
        ];
    }

    /// <summary>A new reader remembers no earlier check.</summary>
    private MirrorProgressReader CreateReader() => new(this, this, new SimulationEnvironment(new Random(1)).Clock);

    /// <summary>Returns the reason of <c>CaughtUp</c> after a check in which no partition may stay pending.</summary>
    private async Task<string> CheckAsync()
    {
        var mirror = ResourceJson.Read<KafkaMirror>(Live.Json);
        var observed = await _reader.ReadAsync(mirror, new MirrorConnection { Target = "payments" }, default);
        var reading = Assert.IsType<Observed<MirrorProgress>.Known>(observed).Value.Reading! with
        {
            State = _state,
            ShortLivedTopics = _shortLived,
        };
        _ledger = _ledger.Check(reading, reading.Partitions.Keys.ToHashSet(), _now).Ledger;
        var status = new KafkaMirrorStatus()
            .WithGaps(_ledger.Gaps)
            .WithProgress(Live, observed, DateTimeOffset.UnixEpoch);
        return status.Conditions.Single(condition => condition.Type == MirrorChecks.CaughtUp).Reason;
    }
}
