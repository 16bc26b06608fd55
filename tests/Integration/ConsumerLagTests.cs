using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests consumer lag on real brokers. The default run reuses the broker of the backup tests.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class ConsumerLagTests(SharedCaptureBrokers brokers, ITestOutputHelper output)
{
    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Lag_equals_that_of_the_Kafka_tool(string version)
    {
        const string Topic = "lag.orders";
        var broker = await brokers.GetAsync(version);
        var kafka = broker.Kafka;
        var bootstrap = kafka.Connection.Bootstrap;
        await kafka.CreateTopicAsync(Topic, 3, "retention.ms=86400000");
        await ProduceOnePerMinuteAsync(kafka, Topic, counts: [30, 20, 10]);
        await kafka.CommitAsync("lag.stopped", Topic, 0, 5);
        await kafka.CommitAsync("lag.stopped", Topic, 1, 20);
        await kafka.CommitAsync("lag.classic", Topic, 0, 29);
        await kafka.CommitAsync("lag.consumer", Topic, 2, 3);
        // The consumer protocol is only a preview in Kafka 3.9.
        var hasNewProtocol = broker.Distribution.Version.Major >= 4;
        using var classic = Join(bootstrap, "lag.classic", Topic, GroupProtocol.Classic);
        using var consumer = Join(
            bootstrap,
            "lag.consumer",
            Topic,
            hasNewProtocol ? GroupProtocol.Consumer : GroupProtocol.Classic
        );
        await Eventually.TrueAsync(
            () => Task.FromResult(IsAssigned(classic) && IsAssigned(consumer)),
            "the assignments"
        );
        using var admin = CreateAdmin(bootstrap);

        var snapshot = await new ClusterLagReader(admin, TimeProvider.System).ReadAsync(Select("lag.*"), default);

        var expected = await DescribeWithToolAsync(broker.Distribution, bootstrap, snapshot.Groups.Keys);
        Assert.Null(snapshot.Problem);
        Assert.Equal(8, expected.Count);
        Assert.Equal(expected, RowsOf(snapshot));
        Assert.Equal(
            [("lag.classic", "Stable", 1, 1L), ("lag.consumer", "Stable", 1, 7L), ("lag.stopped", "Empty", 0, 25L)],
            snapshot.Groups.Values.Select(group =>
                (group.Id, group.State, group.Members!.Value.Length, group.Records!.Value)
            )
        );
        Assert.Equal(
            hasNewProtocol ? RebalanceProtocol.Consumer : RebalanceProtocol.Classic,
            snapshot.Groups["lag.consumer"].Protocol
        );
        // The oldest unread record is 25 minutes old. The first poll estimates that from the timestamps.
        var stopped = Assert.Single(snapshot.Groups["lag.stopped"].Topics);
        Assert.InRange(stopped.Seconds!.Value, 24 * 60, 27 * 60);
        Assert.Equal(0, stopped.Partitions[1].Seconds);
        Assert.Equal(86_400 - stopped.Seconds, stopped.RetentionMarginSeconds);
        classic.Close();
        consumer.Close();
    }

    [SkippableFact]
    public async Task Group_that_the_principal_may_not_describe_is_skipped_instead_of_unknown()
    {
        var broker = await brokers.GetAsync();
        await broker.Kafka.CreateTopicAsync("shared.orders");
        await broker.Kafka.ProduceAsync("shared.orders", 0, "a", "b", "c");
        await broker.Kafka.CommitAsync("shared.own", "shared.orders", 0, 1);
        await broker.Kafka.CommitAsync("shared.foreign", "shared.orders", 0, 2);
        await using var user = await RestrictedUser.CreateAsync(broker, "shared.orders", "shared.own");
        var connection = ClientPropertiesResolver.Resolve(user.Properties, broker.SecureBootstrap);
        using var admin = new KafkaAdmin(connection, SourceKafka.Timeout);

        var snapshot = await new ClusterLagReader(admin, TimeProvider.System).ReadAsync(Select("shared.*"), default);

        Assert.Null(snapshot.Problem);
        Assert.Equal(2, Assert.Single(snapshot.Groups.Values).Records);
        Assert.Equal("shared.foreign", Assert.Single(snapshot.Denied));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Members_of_the_streams_protocol_have_their_partitions()
    {
        const string Group = "wordcount";
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("wordcount-input", 2);
        await kafka.CommitAsync("wordcount.other", "wordcount-input", 0, 0);
        var coordinator = (await kafka.Client.FindCoordinatorsAsync([Group], default))[Group].GetOrThrow();
        var join = StreamsGroupJoin.Create(Group, "wordcount-input");
        using var admin = CreateAdmin(kafka.Connection.Bootstrap);
        var reader = new ClusterLagReader(admin, TimeProvider.System);

        // Kafka assigns the tasks after it has created the internal topics.
        var group = await Eventually.GetAsync(
            async () =>
            {
                Assert.Equal(ErrorCode.NoError, await kafka.Client.SendAsync(coordinator, join, default));
                var found = (await reader.ReadAsync(Select(Group), default)).Groups[Group];
                return found.Topics.IsEmpty ? null : found;
            },
            "the assignment"
        );

        Assert.Equal(RebalanceProtocol.Streams, group.Protocol);
        var member = Assert.Single(group.Members!.Value);
        Assert.Equal((StreamsGroupJoin.MemberId, "gitopskafka"), (member.Id, member.ClientId));
        Assert.Equal(["wordcount-input", "wordcount-repartition"], group.Topics.Select(topic => topic.Topic));
        Assert.All(group.Topics, topic => Assert.Equal([member, member], topic.Partitions.Select(each => each.Member)));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Thousands_of_groups_are_read_and_those_of_a_stopped_broker_become_unknown()
    {
        const int Groups = 2000;
        const string Topic = "lag.many";
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var settings = new Dictionary<string, string> { ["offsets.topic.replication.factor"] = "1" };
        await using var cluster = await KafkaBrokers.StartAsync(3, default, settings: settings);
        using var kafka = new SourceKafka(cluster.BootstrapServers);
        await kafka.CreateTopicAsync(
            new TopicSpecification
            {
                Name = Topic,
                NumPartitions = 3,
                ReplicationFactor = 1,
            }
        );
        await ProduceOnePerMinuteAsync(kafka, Topic, counts: [4, 4, 4]);
        await Parallel.ForAsync(0, Groups, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (number, _) =>
            await kafka.CommitAsync($"many.{number}", Topic, number % 3, 1)
        );
        using var admin = CreateAdmin(cluster.BootstrapServers);
        var reader = new ClusterLagReader(admin, TimeProvider.System);
        var started = TimeProvider.System.GetTimestamp();

        var healthy = await reader.ReadAsync(Select("*"), default);
        output.WriteLine($"Read {Groups} groups in {TimeProvider.System.GetElapsedTime(started)}");
        await cluster.Nodes[2].StopAsync(default);
        var degraded = await Eventually.GetAsync(
            async () =>
                await reader.ReadAsync(Select("*"), default) is { IsStale: false, Problem: { } problem } snapshot
                && problem.Contains("no leader", StringComparison.Ordinal)
                    ? snapshot
                    : null,
            "the offsets topic to be partly offline"
        );

        Assert.Equal(Enumerable.Repeat<long?>(3, Groups), healthy.Groups.Values.Select(group => group.Records));
        Assert.Equal(healthy.Groups.Keys, degraded.Groups.Keys);
        Assert.All(degraded.Groups.Values, group => Assert.True(group.Records is null or 3));
        Assert.Contains(degraded.Groups.Values, group => group.Records == 3);
        Assert.Contains(degraded.Groups.Values, group => group.State == GroupLag.UnknownState);
        Assert.Contains(degraded.Groups.Values, group => group is { Problem: null, Records: null });
    }

    private static KafkaAdmin CreateAdmin(string bootstrap) => new(bootstrap, SourceKafka.Timeout);

    private static LagSettings Select(string groups) =>
        new(TimeSpan.FromSeconds(1)) { Groups = new NameSelection { Include = [groups] } };

    /// <summary>Produces records whose timestamps are a minute apart. The newest one is a minute old.</summary>
    /// <param name="counts">The number of records for each partition.</param>
    private static async Task ProduceOnePerMinuteAsync(SourceKafka kafka, string topic, int[] counts)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var producer = kafka.CreateProducer();
        await Task.WhenAll(
            from partition in counts.Index()
            from offset in Enumerable.Range(0, partition.Item)
            let timestamp = new Timestamp(now.AddMinutes(offset - partition.Item))
            select producer.ProduceAsync(
                new TopicPartition(topic, partition.Index),
                new Message<byte[]?, byte[]?> { Value = [1], Timestamp = timestamp }
            )
        );
    }

    /// <summary>Starts a member that never commits.</summary>
    private static IConsumer<Ignore, Ignore> Join(string bootstrap, string group, string topic, GroupProtocol protocol)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = bootstrap,
            GroupId = group,
            GroupProtocol = protocol,
            EnableAutoCommit = false,
        };
        var consumer = new ConsumerBuilder<Ignore, Ignore>(config).Build();
        consumer.Subscribe(topic);
        return consumer;
    }

    private static bool IsAssigned(IConsumer<Ignore, Ignore> consumer)
    {
        consumer.Consume(TimeSpan.Zero);
        return consumer.Assignment.Count > 0;
    }

    private static async Task<List<ConsumerGroupRow>> DescribeWithToolAsync(
        KafkaDistribution distribution,
        string bootstrap,
        IEnumerable<string> groups
    )
    {
        var run = await distribution.RunToolAsync(
            "kafka-consumer-groups.sh",
            null,
            default,
            [$"--bootstrap-server={bootstrap}", "--describe", .. groups.Select(group => $"--group={group}")]
        );
        var rows = ConsumerGroupsTool.Parse(run.EnsureSuccess().Output);
        return [.. rows.OrderBy(row => row.Group, StringComparer.Ordinal).ThenBy(row => row.Partition)];
    }

    private static IEnumerable<ConsumerGroupRow> RowsOf(LagSnapshot snapshot) =>
        from lag in snapshot.Groups.Values
        from topic in lag.Topics
        from partition in topic.Partitions
        select new ConsumerGroupRow(
            lag.Id,
            topic.Topic,
            partition.Number,
            partition.Committed,
            partition.Offsets?.End,
            partition.Records,
            partition.Member?.Id
        );
}
