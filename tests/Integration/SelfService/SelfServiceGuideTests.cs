using Confluent.Kafka;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Tests.Integration.SelfService;

/// <summary>Follows the self-service guide from an empty namespace to working clients.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class SelfServiceGuideTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Orders = "shop.orders";

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    private static string GuideCommands =>
        CodeBlock.Read("docs/guides/tenants.md").First(block => block.Heading == "Create a topic and a user").Text;

    [SkippableFact]
    public Task Java_dotnet_and_kcat_produce_and_consume_with_the_Connect_card() =>
        RunOnPlatformAsync(async () =>
        {
            Skip.If(TestDependencies.Current.KcatSkipReason is not null, TestDependencies.Current.KcatSkipReason);
            await using var kafka = await SecuredKafka.StartAsync();
            await using var tenant = new NewTenant(Platform, "newcomer");
            await tenant.GrantAsync(kafka);

            await tenant.PushAsync(GuideCommands, $"KafkaTopic/{Orders}", "KafkaUser/shop-web");
            var page = await tenant.ReadTopicPageAsync(Orders, "shop-web");
            var card = await tenant.MountAsync(page);

            using var deadline = new CancellationTokenSource(Deadline);
            var distribution = TestDependencies.Current.Kafka();
            var java = card.WriteJava("OrderClient.java", Path.Combine(distribution.Home, "libs", "*"));
            var run = await ToolRun.RunAsync(distribution.Java, [.. java, "java"], deadline.Token);
            Assert.Contains("java", run.EnsureSuccess().Output.Split('\n'));

            var config = await card.CompileDotNetAsync(deadline.Token);
            using var producer = new ProducerBuilder<Null, string>(config).Build();
            await producer.ProduceAsync(Orders, new() { Value = "dotnet" }, deadline.Token);
            // The Java client has committed the offset of its own record.
            Assert.Equal("dotnet", Consume(config, "shop.web", Orders, deadline.Token).First());

            await card.RunInShellAsync("kcat (produce)", "kcat\n", deadline.Token);
            var records = await card.RunInShellAsync("kcat (consume)", input: null, deadline.Token);
            Assert.Equal(["", "dotnet", "java", "kcat"], records.Split('\n').Order(StringComparer.Ordinal));

            var denial = Assert.Throws<ConsumeException>(() =>
                Consume(config, "shop.other", Orders, deadline.Token).First()
            );
            Assert.Equal(ErrorCode.GroupAuthorizationFailed, denial.Error.Code);
            Assert.Matches(
                $"^https://.+/blob/[0-9a-f]{{40}}/newcomer/topics/{Orders}.yaml$",
                page.GetProperty("summary").GetProperty("fileUrl").GetString()
            );
        });

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Streams_application_runs_exactly_once_with_its_role() =>
        RunOnPlatformAsync(async () =>
        {
            const string Commands = """
                gitopskafka create topic shop.totals --retention 7d --label owner=shop
                gitopskafka create user shop-sums --label owner=shop
                gitopskafka create access shop-sums --role streams --group shop.sums --topic shop.orders \
                  --output-topic shop.totals
                """;
            Skip.If(OrderCounter.SkipReason is not null, OrderCounter.SkipReason);
            await using var kafka = await SecuredKafka.StartAsync();
            await using var tenant = new NewTenant(Platform, "streamer");
            await tenant.GrantAsync(kafka);
            string[] resources = [$"KafkaTopic/{Orders}", "KafkaTopic/shop.totals", "KafkaUser/shop-sums"];
            await tenant.PushAsync(GuideCommands + Commands, resources);
            var card = await tenant.MountAsync(await tenant.ReadTopicPageAsync(Orders, "shop-sums"));
            var admin = new ClientConfig { BootstrapServers = kafka.Broker.BootstrapServers };
            using var producer = new ProducerBuilder<Null, string>(admin).Build();
            for (var order = 0; order < 3; order++)
                await producer.ProduceAsync(Orders, new() { Value = "pencil" });

            using var folder = new TempFolder("streams");
            await using var application = ChildProcess.Start(
                "totals",
                TestDependencies.Current.Kafka().Java,
                [.. card.WriteJava("OrderTotals.java", OrderCounter.FindClassPath()!), folder.CreateFolder("state")],
                folder.File("totals.log")
            );

            // The application deletes the records of its repartition topic after it has committed them.
            using var offsets = new ConsumerBuilder<Null, string>(
                new ConsumerConfig(admin.ToDictionary(StringComparer.Ordinal)) { GroupId = "test" }
            ).Build();
            await application.WaitUntilAsync(
                _ => Task.FromResult(IsPurged(offsets, "shop.sums-counts-repartition")),
                Deadline,
                default
            );
            using var deadline = new CancellationTokenSource(Deadline);
            Assert.Contains("pencil 3", Consume(admin, "test", "shop.totals", deadline.Token));
            Assert.NotNull(Consume(admin, "test", "shop.sums-counts-changelog", deadline.Token).First());
            Assert.False(application.HasExited, application.ReadLogTail());
        });

    private static bool IsPurged(IConsumer<Null, string> consumer, string topic)
    {
        using var client = new DependentAdminClientBuilder(consumer.Handle).Build();
        var partitions = client.GetMetadata(Deadline).Topics.Find(found => found.Topic == topic)?.Partitions ?? [];
        try
        {
            return partitions.Exists(partition =>
                consumer.QueryWatermarkOffsets(new TopicPartition(topic, partition.PartitionId), Deadline).Low > 0
            );
        }
        catch (KafkaException failure)
            when (failure.Error.Code
                    is ErrorCode.NotLeaderForPartition
                        or ErrorCode.LeaderNotAvailable
                        or ErrorCode.UnknownTopicOrPart
                        or ErrorCode.Local_UnknownPartition
            )
        {
            return false; // The topic has just been created.
        }
    }

    /// <summary>Returns the committed records of a topic from the position of a group, without an end.</summary>
    private static IEnumerable<string> Consume(
        ClientConfig client,
        string group,
        string topic,
        CancellationToken cancellationToken
    )
    {
        var config = new ConsumerConfig(client.ToDictionary(StringComparer.Ordinal))
        {
            GroupId = group,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            IsolationLevel = IsolationLevel.ReadCommitted,
        };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        consumer.Subscribe(topic);
        try
        {
            while (true)
                yield return consumer.Consume(cancellationToken).Message.Value;
        }
        finally
        {
            consumer.Close();
        }
    }
}
